# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
# Completion of mmm_backup for bash.
_mmm_backup()
{
    local word=${COMP_WORDS[COMP_CWORD]} before=${COMP_WORDS[COMP_CWORD - 1]}
    local options="--dest-dir --compress --incremental --keep --writer --if-spared --list --verify --work-dir"
    options+=" --archive-logs --settings --database --dry-run --json --help --version"
    COMPREPLY=()
    case $before in
        --dest-dir | --work-dir) mapfile -t COMPREPLY < <(compgen -d -- "$word"); return ;;
        --settings) mapfile -t COMPREPLY < <(compgen -f -- "$word"); return ;;
        --compress) options+=" gzip zstd" ;;
        --keep | --database) return ;;
    esac
    mapfile -t COMPREPLY < <(compgen -W "$options" -- "$word")
}
complete -o filenames -F _mmm_backup mmm_backup
