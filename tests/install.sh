#!/bin/sh
# Tries the packages of `mvn -DskipTests -Ppackages package` on a fresh Debian: installs the Debian
# package, lets systemd start it, upgrades, removes and purges it, and runs the tarball as a user
# without rights. Takes two minutes. Ends with "ok", or shows what failed.
#
# Needs root, etcd, debootstrap with a mirror, and systemd-nspawn (Debian package systemd-container).
# Argument: the Debian package of an older build to upgrade from; otherwise the same one is installed
# again.
set -eu
packages=$(cd "$(dirname "$0")/../jlink/target/packages" && pwd)
new=$(ls "$packages"/kvd_*.deb)
old=${1:-$new}
work=$(mktemp -d)
root=$work/root
container=

clean_up() {
    if [ -n "$container" ]; then
        kill "$container" 2>/dev/null || true
        wait "$container" || true
    fi
    rm -rf "$work"
}
trap clean_up EXIT
trap 'exit 143' HUP INT TERM

say() { printf '\n== %s\n' "$*"; }

fail() {
    echo "failed: $*" >&2
    inside journalctl --no-pager --lines=30 --unit=kvd >&2 || true
    exit 1
}

# inside COMMAND...: runs a command in the started container.
inside() {
    nsenter --target "$init" --all env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin HOME=/root "$@"
}

# expect TEXT COMMAND...: checks the last line that a command prints.
expect() {
    text=$1
    shift
    printed=$(inside "$@" | tail -n 1) || true
    [ "$printed" = "$text" ] || fail "$* printed \"$printed\", not \"$text\""
}

say "a fresh Debian"
debootstrap --variant=minbase --include=adduser,iproute2,systemd-sysv stable "$root" \
    >"$work/debootstrap.log" \
    || { tail "$work/debootstrap.log"; exit 1; }
# Debian's installer writes this file, and debootstrap does not.
echo '127.0.0.1 localhost' >"$root/etc/hosts"
cp "$old" "$root/root/old.deb"
cp "$new" "$root/root/new.deb"
tar -C "$root/opt" -xf "$packages"/kvd-*.tar.gz

say "the tarball, as the user nobody"
systemd-nspawn --quiet --register=no --keep-unit --private-network --as-pid2 --user=nobody \
    --directory="$root" sh -c '
        cd /tmp && PATH=$(echo /opt/kvd-*/bin):$PATH && kvd >server.log 2>&1 &
        PATH=$(echo /opt/kvd-*/bin):$PATH
        until grep -q "serving client traffic" /tmp/server.log; do
            kill -0 $! || { cat /tmp/server.log; exit 1; }
            sleep 1
        done
        kvsh put greeting hello && kvsh get greeting && kill $! && wait $!
        [ $? -eq 143 ]' </dev/null
rm -rf "$root"/opt/kvd-*

say "systemd"
systemd-nspawn --quiet --register=no --keep-unit --private-network --boot --directory="$root" \
    >"$work/boot.log" 2>&1 </dev/null &
container=$!
seconds=0
until init=$(pgrep --parent "$container" | head -n 1) && [ -n "$init" ] \
        && inside systemctl is-system-running 2>/dev/null | grep -q 'running\|degraded'; do
    seconds=$((seconds + 1))
    [ "$seconds" -lt 60 ] || { cat "$work/boot.log"; exit 1; }
    sleep 1
done

say "install"
inside dpkg --install /root/old.deb
expect active systemctl is-active kvd
expect OK kvsh put greeting hello

say "upgrade"
before=$(inside systemctl show --property=MainPID --value kvd)
inside dpkg --install /root/new.deb
expect active systemctl is-active kvd
expect hello kvsh get greeting
[ "$before" != "$(inside systemctl show --property=MainPID --value kvd)" ] || fail "no restart"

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
cp "$(command -v etcd)" "$root/root/etcd"
flags='--data-dir /root/old.etcd --listen-peer-urls http://127.0.0.1:12380'
flags="$flags --listen-client-urls http://127.0.0.1:12379 --advertise-client-urls http://127.0.0.1:12379"
# shellcheck disable=SC2086
inside systemd-run --quiet --unit=old-etcd --service-type=notify \
    --property=MemoryDenyWriteExecute=yes /root/etcd $flags
inside sh -c "kvd check $flags" | tee "$work/check.log"
grep -q MemoryDenyWriteExecute "$work/check.log" || fail "kvd check says nothing of the unit"
inside systemctl stop old-etcd

say "kvd init, with the steps that it prints"
cp "$root/etc/default/kvd" "$work/settings"
inside kvd init --dir /root/secure m1=192.0.2.1 >"$work/steps"
inside sh -ec "mkdir /etc/kvd; cp -r /root/secure/members/m1 /etc/kvd
    $(sed -n '/as root:$/,/systemctl/p' "$work/steps" | tail -n +2)"
inside systemctl start kvd
printf 'secret\nsecret\n' | expect "Authentication Enabled" /root/secure/admin/enable-auth
expect OK /root/secure/admin/run kvsh put greeting secure
cp "$work/settings" "$root/etc/default/kvd"
inside systemctl stop kvd
rm -r "$root/etc/kvd" "$root/var/lib/kvd/m1"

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

printf '\nok\n'
