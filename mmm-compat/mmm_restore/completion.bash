# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
# Completion of mmm_restore for bash.
_mmm_restore()
{
    local word=${COMP_WORDS[COMP_CWORD]} before=${COMP_WORDS[COMP_CWORD - 1]}
    local options="--src-dir --version --logs --to-time --to-gtid --dest-dir --discard --database --dry-run --json --help"
    options+=" --cluster --serve --remove-old --settings --allow-empty-tables"
    COMPREPLY=()
    case $before in
        --src-dir | --dest-dir | --logs | --serve) mapfile -t COMPREPLY < <(compgen -d -- "$word"); return ;;
        --settings) mapfile -t COMPREPLY < <(compgen -f -- "$word"); return ;;
        --version) options="list" ;;
        --to-time | --to-gtid | --database) return ;;
    esac
    mapfile -t COMPREPLY < <(compgen -W "$options" -- "$word")
}
complete -o filenames -F _mmm_restore mmm_restore
