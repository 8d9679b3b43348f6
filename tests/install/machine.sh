# Functions for the parts of install.sh: the container with Debian, and assertions about it.
# shellcheck shell=sh disable=SC2154 # install.sh sets the variables

container=

say() { printf '\n== %s\n' "$*"; }

fail() {
    inside journalctl --no-pager --lines=30 --unit='kvd*' --unit=etcd >&2 || true
    echo "failed: $*" >&2
    exit 1
}

# etcd-server is installed only to get its package file and its dependencies.
download_debian() {
    say "a fresh Debian"
    debootstrap --variant=minbase \
        --include=acl,adduser,etcd-client,etcd-server,iproute2,openssl,rsync,ssh,systemd-sysv \
        "${KVD_DEBIAN_SUITE:-stable}" "$debian" >"$work/debootstrap.log" \
        || { tail "$work/debootstrap.log"; exit 1; }
    systemd-nspawn --quiet --register=no --keep-unit --private-network --as-pid2 \
        --directory="$debian" dpkg --purge etcd-server </dev/null
    # Debian's installer writes this file, and debootstrap does not.
    echo '127.0.0.1 localhost' >"$debian/etc/hosts"
    mv "$debian"/var/cache/apt/archives/etcd-server_*.deb "$debian/root/etcd-server.deb"
    rm "$debian"/var/cache/apt/archives/*.deb
}

# await COMMAND...: repeats a command until it succeeds.
await() {
    attempts=0
    until "$@"; do
        attempts=$((attempts + 1))
        [ "$attempts" -lt 180 ] || { tail "$work/boot.log"; fail "waited in vain for $*"; }
        sleep 1
    done
}

has_booted() {
    init=$(pgrep --parent "$container" --exact systemd) \
        && inside systemctl is-system-running 2>/dev/null | grep -q 'running\|degraded'
}

boot() {
    systemd-nspawn --quiet --register=no --keep-unit --private-network --boot --directory="$root" \
        >"$work/boot.log" 2>&1 </dev/null &
    container=$!
    await has_booted
}

power_off() {
    if [ -n "$container" ]; then
        kill "$container" 2>/dev/null || true
        wait "$container" || true
    fi
    container=
}

boot_again() {
    power_off
    boot
}

# inside COMMAND...: runs a command in the started container.
inside() {
    nsenter --target "$init" --all env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin HOME=/root \
        ETCDCTL_DIAL_TIMEOUT=30s ETCDCTL_COMMAND_TIMEOUT=30s "$@"
}

# expect TEXT COMMAND...: checks the last line that a command prints.
expect() {
    text=$1
    shift
    printed=$(inside "$@" | tail -n 1) || true
    [ "$printed" = "$text" ] || fail "$* printed \"$printed\", not \"$text\""
}

main_pid() { inside systemctl show --property=MainPID --value "$1"; }

# undisturbed UNIT COMMAND...: the unit's process must outlive the command.
undisturbed() (
    unit=$1 pid=$(main_pid "$1")
    shift
    [ "$pid" != 0 ] || fail "$unit does not run"
    "$@"
    [ "$(main_pid "$unit")" = "$pid" ] || fail "$* has stopped $unit"
)

# refused TEXT COMMAND...: the command must fail with this text. Its output stays in $work/refusal.
refused() {
    text=$1
    shift
    ! inside "$@" >"$work/refusal" 2>&1 || fail "$* was not refused"
    grep -F -- "$text" "$work/refusal" || fail "$* did not say \"$text\": $(cat "$work/refusal")"
}

# serves kvd|etcd [FLAG-OF-ETCDCTL...]: only this server runs. It has the previous call's write, and
# takes another.
serves() {
    server=$1 other=kvd
    shift
    [ "$server" = etcd ] || other=etcd
    [ "$(main_pid "$server")" != 0 ] || fail "$server does not run"
    [ "$(main_pid "$other")" = 0 ] || fail "$other runs"
    expect "$last_write" etcdctl "$@" get last --print-value-only
    last_write=$((${last_write:-0} + 1))
    expect OK etcdctl "$@" put last "$last_write"
}

# page_commands PAGE HEADING: prints the commands of a section of the manual.
page_commands() {
    awk -v heading="$2" '/^#+ / { sub(/^#+ /, ""); section = $0 }
        /^ *```/ { code = !code; next }
        code && section == heading { print; found = 1 }
        END { if (!found) print "false" }' "$tests/../docs/$1"
}
