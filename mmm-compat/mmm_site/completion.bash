# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
# Completion of mmm_site for bash.
_mmm_site()
{
    local words="grants fill promote hand-back reopen --help --version"
    if [ "$COMP_CWORD" -gt 1 ]; then
        case ${COMP_WORDS[1]} in
            grants) words="--server" ;;
            fill) words="--discard --lock-tables --dry-run" ;;
            promote) words="--close-source --accept-loss --dry-run" ;;
            *) words="--dry-run" ;;
        esac
        words="$words --database --help"
    fi
    mapfile -t COMPREPLY < <(compgen -W "$words" -- "${COMP_WORDS[COMP_CWORD]}")
}
complete -F _mmm_site mmm_site
