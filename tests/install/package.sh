# Part of install.sh: installs, upgrades, removes and purges the Debian package.
# shellcheck shell=sh disable=SC2154 # install.sh sets the variables

boot

say "install"
inside dpkg --install /root/old.deb
expect active systemctl is-active kvd
expect OK kvsh put greeting hello

say "upgrade"
inside chmod 644 /etc/default/kvd # as earlier packages have left it
before=$(inside systemctl show --property=MainPID --value kvd)
inside dpkg --install /root/new.deb
expect active systemctl is-active kvd
expect hello kvsh get greeting
[ "$before" != "$(inside systemctl show --property=MainPID --value kvd)" ] || fail "no restart"
expect "" find /etc/default/kvd -perm /o+r

say "the hardening that distributions give etcd, and an address that comes late"
mkdir "$root/etc/systemd/system/kvd.service.d"
cat >"$root/etc/systemd/system/kvd.service.d/hardened.conf" <<END
[Service]
ProcSubset=pid
ProtectProc=invisible
ProtectSystem=strict
PrivateMounts=yes
RemoveIPC=yes
SystemCallFilter=~@privileged @resources
TasksMax=512
UMask=0077
Environment=ETCD_LISTEN_METRICS_URLS=http://192.0.2.1:2381
END
inside systemctl daemon-reload
inside systemctl restart --no-block kvd
sleep 10
expect activating systemctl is-active kvd
inside ip address add 192.0.2.1/32 dev lo
inside systemctl start kvd
expect hello kvsh get greeting
expect 0 systemctl show --property=NRestarts --value kvd
rm -r "$root/etc/systemd/system/kvd.service.d"
inside systemctl daemon-reload

say "kvd check finds the unit of a running etcd"
dpkg-deb --extract "$root/root/etcd-server.deb" "$root/root/etcd"
flags='--data-dir /root/old.etcd --listen-peer-urls http://127.0.0.1:12380'
flags="$flags --listen-client-urls http://127.0.0.1:12379 --advertise-client-urls http://127.0.0.1:12379"
# shellcheck disable=SC2086
inside systemd-run --quiet --unit=old-etcd --service-type=notify \
    --property=MemoryDenyWriteExecute=yes /root/etcd/usr/bin/etcd $flags
inside sh -c "kvd check $flags" | tee "$work/check.log"
grep -q MemoryDenyWriteExecute "$work/check.log" || fail "kvd check says nothing of the unit"
inside systemctl stop old-etcd

say "remove: data and settings stay"
inside dpkg --remove kvd
expect default ls /var/lib/kvd
expect /etc/default/kvd ls /etc/default/kvd
inside dpkg --install /root/new.deb
expect hello kvsh get greeting

say "purge"
inside dpkg --purge kvd
left=$(find "$root/etc" "$root/usr" "$root/var" -name '*kvd*')
[ -z "$left" ] || fail "left behind: $left"
