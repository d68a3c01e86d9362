# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
# Completion of mmm_config for bash.
_mmm_config()
{
    local word=${COMP_WORDS[COMP_CWORD]} before=${COMP_WORDS[COMP_CWORD - 1]}
    local command=${COMP_WORDS[1]} options="" series
    series="mysql-5.6 mysql-5.7 mysql-8.0 mysql-8.4 mysql-9.7 mariadb-10.5 mariadb-10.6 mariadb-10.11 mariadb-11.4 mariadb-11.8 mariadb-12.0"
    COMPREPLY=()
    case $before in
        --config-dir) mapfile -t COMPREPLY < <(compgen -d -- "$word"); return ;;
        --output | --watchdog) mapfile -t COMPREPLY < <(compgen -f -- "$word"); return ;;
        --server) mapfile -t COMPREPLY < <(compgen -W "$series" -- "$word"); return ;;
        --durability) mapfile -t COMPREPLY < <(compgen -W "lossless available" -- "$word"); return ;;
        --masters | --slaves | --writer | --readers | --cluster | --from | --agent-user | --replication-user | --monitor-user) return ;;
        --quorum-device | --voter | --source | --watchdog-timeout | --bind | --writer-port | --reader-port | --health-port) return ;;
    esac
    if ((COMP_CWORD == 1)); then
        options="new host cluster check pcs crmsh cib haproxy diff apply credentials grants directives variables help --version"
    else
        case $command in
            check) mapfile -t COMPREPLY < <(compgen -f -- "$word"); return ;;
            new) options="--masters --slaves --writer --readers --quorum-device --voter --source --without-gtid --watchdog --watchdog-timeout --durability --output --yes --dry-run --config-dir --cluster" ;;
            host | cluster) options="--config-dir --cluster --yes --dry-run" ;;
            pcs | crmsh | cib | diff) options="--config-dir --cluster" ;;
            haproxy) options="--config-dir --cluster --bind --writer-port --reader-port --health-port" ;;
            apply) options="--config-dir --cluster --yes --dry-run --fencing-later" ;;
            credentials) options="--config-dir --cluster --output" ;;
            grants) options="--server --agent-user --replication-user --monitor-user --from --existing --table" ;;
        esac
    fi
    mapfile -t COMPREPLY < <(compgen -W "$options" -- "$word")
}
complete -o filenames -F _mmm_config mmm_config
