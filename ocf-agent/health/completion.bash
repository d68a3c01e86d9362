# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
# Completion of mmm_health for bash.
_mmm_health()
{
    COMPREPLY=()
    case ${COMP_WORDS[COMP_CWORD - 1]} in
        --lag | --listen | --resource) return ;;
    esac
    local words="primary replica read-only health liveness --lag --listen --resource --help --version"
    mapfile -t COMPREPLY < <(compgen -W "$words" -- "${COMP_WORDS[COMP_CWORD]}")
}
complete -F _mmm_health mmm_health
