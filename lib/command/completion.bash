# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
# Completion of @program@ for bash. The program itself knows which words fit.
_@program@() {
    local current=${COMP_WORDS[COMP_CWORD]} answer paths
    [ "$current" != = ] || current=
    mapfile -t answer < <(timeout 2 "${COMP_WORDS[0]}" --complete "${COMP_WORDS[@]:1:COMP_CWORD-1}" "$current" 2>/dev/null)
    COMPREPLY=("${answer[@]:1}")
    case ${answer[0]:-} in
    files) paths=-f ;;
    directories) paths=-d ;;
    *) return ;;
    esac
    compopt -o filenames 2>/dev/null
    mapfile -t -O ${#COMPREPLY[@]} COMPREPLY < <(compgen "$paths" -- "$current")
}
complete -F _@program@ @program@
