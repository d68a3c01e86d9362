# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
#
# For RHEL 9 and 10 (with EPEL, CodeReady Builder and HighAvailability) and Fedora. The split, the files and their modes
# are those of debian/: tests/packages compares them.
#
# To build, run `git archive --prefix=mmm-ha-VERSION/ --output=mmm-ha-VERSION.tar.gz HEAD`, then
# `rpmbuild -tb mmm-ha-VERSION.tar.gz`. Removing the RPMs leaves /etc/mmm-ha and /var/lib/mmm-ha, which hold passwords.

# Programs only other programs start. Pacemaker configurations name paths below it, so it is the same everywhere.
%global mmm_libdir %{_prefix}/lib/mmm-ha
%global ocf_dir %{_prefix}/lib/ocf/resource.d/mmm

# The unit tests, as Debian's build runs them; --without check leaves them out.
%bcond_without check
# --with own_toolchain takes GCC and CMake from PATH, where the system's packages are too old.
%bcond_with own_toolchain
%if %{with own_toolchain}
%global __cmake cmake
%global __ctest ctest
# The system's flags load the plugin annobin, which only the system's own GCC has.
%undefine _annotated_build
%endif

Name:           mmm-ha
Version:        0.7.0
Release:        1%{?dist}
Summary:        MySQL and MariaDB master-master high availability - all parts
License:        GPL-2.0-or-later
# Made by tests/packages/build, or by git archive --prefix=NAME-VERSION/.
Source0:        %{name}-%{version}.tar.gz

BuildRequires:  cli11-devel >= 2.1
BuildRequires:  cmake-rpm-macros
BuildRequires:  corosynclib-devel
BuildRequires:  libmicrohttpd-devel >= 1:0.9.71
BuildRequires:  libnl3-devel
BuildRequires:  libqb-devel
BuildRequires:  libseccomp-devel >= 2.5
BuildRequires:  libxcrypt-devel
BuildRequires:  libxml2-devel
BuildRequires:  libxslt
BuildRequires:  mariadb-connector-c-devel
BuildRequires:  pacemaker-libs-devel >= 2.1.2
BuildRequires:  pkgconf-pkg-config
BuildRequires:  net-snmp-devel
BuildRequires:  openssl-devel >= 1:3
BuildRequires:  scdoc
BuildRequires:  systemd-rpm-macros
BuildRequires:  zlib-devel
%if %{without own_toolchain}
BuildRequires:  cmake >= 4.4
BuildRequires:  gcc-c++ >= 16
BuildRequires:  libstdc++-static
%endif
%if %{with check}
BuildRequires:  gmock-devel >= 1.11
BuildRequires:  gtest-devel >= 1.11
%endif

Requires:       %{name}-fence-agent = %{version}
Requires:       %{name}-health = %{version}
Requires:       %{name}-metrics = %{version}
Requires:       %{name}-mmm-compat = %{version}
Requires:       %{name}-resource-agents = %{version}
Requires:       %{name}-snmp = %{version}
Requires:       %{name}-tools = %{version}

%description
mmm-ha is a plugin for Pacemaker and Corosync that runs a pair of MySQL or
MariaDB masters with any number of slaves: one host takes the writes, its
successor opens only after it has everything that any reachable host has, and
the readers' addresses spread over the hosts that are fit. It is a successor
of MySQL-MMM.

This package installs all of its parts.

%package resource-agents
Summary:        MySQL and MariaDB master-master high availability - resource agents
Requires:       (mariadb-connector-c or mysql-libs or mysql8.4-libs)
Requires:       nftables
Requires:       pacemaker
Requires:       pacemaker-cli
Recommends:     logrotate
# MariaDB does not provide mysql-server on RHEL, and RHEL 10 has MySQL's version in the name.
Recommends:     (mysql-server or mysql8.4-server or mariadb-server)
# Its program tells when TLS certificates expire.
Recommends:     openssl
Suggests:       pcs

%description resource-agents
The resource agents of mmm-ha for Pacemaker: ocf:mmm:mysql, a database server
that is writer or replica, promoted only after it has everything that any
reachable host has; and ocf:mmm:vip, the addresses of the writer and of the
readers.

%package fence-agent
Summary:        MySQL and MariaDB master-master high availability - fence agent
Supplements:    (pacemaker and %{name}-mmm-compat)

%description fence-agent
fence_mmm runs the program that MySQL-MMM called to kill a host, and believes
it only when the host is gone.

%package mmm-compat
Summary:        MySQL and MariaDB master-master high availability - mmm_control and mmm_config
Requires:       gzip
Requires:       iproute
Requires:       (mariadb-connector-c or mysql-libs or mysql8.4-libs)
Requires:       pacemaker-cli
Requires:       tar
Conflicts:      mysql-mmm-monitor

%description mmm-compat
mmm_control speaks as MySQL-MMM's does, but asks and tells Pacemaker, on any
node of the cluster. mmm_config makes the configuration of a cluster out of
MySQL-MMM's files.

%package tools
Summary:        MySQL and MariaDB master-master high availability - data of hosts
Requires:       %{name}-resource-agents = %{version}
Requires:       gzip
Requires:       pacemaker-cli
Requires:       tar
# It requires MariaDB's server, which conflicts with MySQL's.
Recommends:     (mariadb-backup if mariadb-server)
Recommends:     zstd
Conflicts:      mysql-mmm-tools

%description tools
mmm_clone gives a host of the cluster the data of another one while the
cluster goes on. mmm_backup copies the data of a host that can be spared, and
mmm_restore brings it back, if wanted up to a point in time. mmm_site fills a
standby cluster, and cuts over to it.

%package snmp
Summary:        MySQL and MariaDB master-master high availability - SNMP
Requires:       %{name}-resource-agents = %{version}
Requires:       pacemaker-cli
Suggests:       net-snmp

%description snmp
mmm_agentx, a subagent that gives the state of a cluster to snmpd, its MIB, and
mmm_alert, which Pacemaker calls to send notifications or to run hooks. Nothing
of it runs before the administrator starts it.

%package metrics
Summary:        MySQL and MariaDB master-master high availability - metrics
Requires:       %{name}-resource-agents = %{version}
Requires:       pacemaker-cli

%description metrics
mmm_metrics gives the state of a cluster to Prometheus. With rules for alerts
and a dashboard for Grafana. It does not run before the administrator starts
it.

%package health
Summary:        MySQL and MariaDB master-master high availability - health checks
Requires:       %{name}-resource-agents = %{version}

%description health
mmm_health tells load balancers over HTTP, and scripts by its exit status,
whether a host takes writes or reads. It does not listen before the
administrator starts it.

%prep
%autosetup -n %{name}-%{version}

%build
%cmake -DBUILD_TESTING=%{?with_check:ON}%{!?with_check:OFF} -DMMM_DEFAULT_MYSQLD=%{_libexecdir}/mysqld \
    -DMMM_LIBEXEC_DIR=%{mmm_libdir} -DMMM_SYSTEMD_DIR=%{_unitdir} -DCMAKE_UNITY_BUILD=ON -DCMAKE_UNITY_BUILD_BATCH_SIZE=24
%cmake_build

%install
%cmake_install
install -d -m 755 %{buildroot}%{_sysconfdir}/mmm-ha
install -d -m 755 %{buildroot}%{_sharedstatedir}/mmm-ha
install -d -m 755 %{buildroot}%{_localstatedir}/log/mmm-ha
# They name each other, from where they are in the source.
install -d -m 755 %{buildroot}%{_docdir}/%{name}/docs
install -p -m 644 docs/*.md docs/*.png docs/*.svg %{buildroot}%{_docdir}/%{name}/docs
install -D -p -m 644 lib/model/safety.md %{buildroot}%{_docdir}/%{name}/lib/model/safety.md

%if %{with check}
# Only what needs neither root nor a network.
%check
%ctest --label-regex unit
%endif

# What serves is never restarted by an upgrade, only what watches it, if it runs.
%post snmp
%sysusers_create mmm-ha-snmp.conf
%systemd_post mmm-agentx.service mmm-alert.service
%tmpfiles_create mmm-ha-alert.conf

%preun snmp
%systemd_preun mmm-agentx.service mmm-alert.service

%postun snmp
%systemd_postun_with_restart mmm-agentx.service mmm-alert.service

%post tools
%systemd_post mmm-archive-logs.timer mmm-archive-logs.service

%preun tools
%systemd_preun mmm-archive-logs.timer mmm-archive-logs.service

%postun tools
%systemd_postun_with_restart mmm-archive-logs.timer mmm-archive-logs.service

%post metrics
%sysusers_create mmm-ha-metrics.conf
%systemd_post mmm-metrics.timer mmm-metrics.service mmm-metrics-listener.service
%tmpfiles_create mmm-ha-metrics.conf

%preun metrics
%systemd_preun mmm-metrics.timer mmm-metrics.service mmm-metrics-listener.service

%postun metrics
%systemd_postun_with_restart mmm-metrics.timer mmm-metrics.service mmm-metrics-listener.service
# The node exporter would go on reporting the last figures.
if [ "$1" -eq 0 ]; then
    rm -f /run/mmm-ha-metrics/mmm_ha.prom
fi

%post health
%systemd_post mmm-health.service

%preun health
%systemd_preun mmm-health.service

%files
%license LICENSE
%doc README.md SECURITY.md CONTRIBUTING.md ARCHITECTURE.md
%doc %{_docdir}/%{name}/docs
%doc %{_docdir}/%{name}/lib

%files resource-agents
%license LICENSE
%{ocf_dir}
%dir %{mmm_libdir}
%{mmm_libdir}/mmm_broker
%{mmm_libdir}/mmm_mond
%{mmm_libdir}/ra-api-1.1.dtd
%dir %{_unitdir}/pacemaker.service.d
%{_unitdir}/pacemaker.service.d/mmm-ha.conf
%{_mandir}/man7/ocf_mmm_mysql.7*
%{_mandir}/man7/ocf_mmm_transfer.7*
%{_mandir}/man7/ocf_mmm_vip.7*
%{_mandir}/man8/mmm_mond.8*
%{_sbindir}/fence_mmm_lease
%{_mandir}/man8/fence_mmm_lease.8*
%dir %{_sysconfdir}/mmm-ha
%dir %{_sharedstatedir}/mmm-ha
%dir %{_localstatedir}/log/mmm-ha
%config(noreplace) %{_sysconfdir}/logrotate.d/mmm-ha-resource-agents
%dir %{_sysconfdir}/needrestart
%dir %{_sysconfdir}/needrestart/conf.d
%config(noreplace) %{_sysconfdir}/needrestart/conf.d/mmm-ha.conf

%files fence-agent
%license LICENSE
%{_sbindir}/fence_mmm
%{_mandir}/man8/fence_mmm.8*

%files mmm-compat
%license LICENSE
%{_sbindir}/mmm_config
%{_sbindir}/mmm_control
%dir %{_datadir}/ansible
%dir %{_datadir}/ansible/roles
%{_datadir}/ansible/roles/mmm_ha/
%{_datadir}/bash-completion/completions/mmm_config
%{_datadir}/bash-completion/completions/mmm_control
%{_mandir}/man8/mmm_config.8*
%{_mandir}/man8/mmm_control.8*

%files tools
%license LICENSE
%{_sbindir}/mmm_backup
%{_sbindir}/mmm_clone
%{_sbindir}/mmm_restore
%{_sbindir}/mmm_site
%{_datadir}/bash-completion/completions/mmm_backup
%{_datadir}/bash-completion/completions/mmm_clone
%{_datadir}/bash-completion/completions/mmm_restore
%{_datadir}/bash-completion/completions/mmm_site
%{_mandir}/man8/mmm_backup.8*
%{_mandir}/man8/mmm_clone.8*
%{_mandir}/man8/mmm_restore.8*
%{_mandir}/man8/mmm_site.8*
%{_unitdir}/mmm-archive-logs.service
%{_unitdir}/mmm-archive-logs.timer

%files snmp
%license LICENSE
%{_sbindir}/mmm_agentx
%{mmm_libdir}/mmm_alert
%{_mandir}/man8/mmm_agentx.8*
%{_mandir}/man8/mmm_alert.8*
%{_datadir}/snmp/mibs/MMM-HA-MIB.txt
%dir %{_datadir}/mmm-ha
%{_datadir}/mmm-ha/hooks
%{_datadir}/mmm-ha/mmm_alert.xml
%{_unitdir}/mmm-agentx.service
%{_unitdir}/mmm-alert.service
%{_sysusersdir}/mmm-ha-snmp.conf
%{_tmpfilesdir}/mmm-ha-alert.conf

%files metrics
%license LICENSE
%{_sbindir}/mmm_metrics
%{_mandir}/man8/mmm_metrics.8*
%dir %{_datadir}/mmm-ha
%{_datadir}/mmm-ha/grafana
%{_datadir}/mmm-ha/prometheus
%{_unitdir}/mmm-metrics.service
%{_unitdir}/mmm-metrics.timer
%{_unitdir}/mmm-metrics-listener.service
%{_sysusersdir}/mmm-ha-metrics.conf
%{_tmpfilesdir}/mmm-ha-metrics.conf

%files health
%license LICENSE
%{_sbindir}/mmm_health
%{_datadir}/bash-completion/completions/mmm_health
%{_mandir}/man8/mmm_health.8*
%{_unitdir}/mmm-health.service

%changelog
* Fri Jan 08 2027 mmm-ha contributors <mmm-ha@users.noreply.github.com> - 0.7.0-1
- CHANGELOG.md says what is new, and what to do after the upgrade.

* Mon Jan 04 2027 mmm-ha contributors <mmm-ha@users.noreply.github.com> - 0.6.0-1
- CHANGELOG.md says what is new, and what to do after the upgrade.

* Sat Jan 02 2027 mmm-ha contributors <mmm-ha@users.noreply.github.com> - 0.5.0-1
- CHANGELOG.md says what is new, and what to do after the upgrade.

* Fri Jan 01 2027 mmm-ha contributors <mmm-ha@users.noreply.github.com> - 0.4.0-1
- CHANGELOG.md says what is new, and what to do after the upgrade.

* Wed Dec 30 2026 mmm-ha contributors <mmm-ha@users.noreply.github.com> - 0.3.0-1
- CHANGELOG.md says what is new, and what to do after the upgrade.

* Mon Dec 28 2026 mmm-ha contributors <mmm-ha@users.noreply.github.com> - 0.2.0-1
- CHANGELOG.md says what is new, and what to do after the upgrade.

* Sat Nov 21 2026 mmm-ha contributors <mmm-ha@users.noreply.github.com> - 0.1.0-1
- First version.
