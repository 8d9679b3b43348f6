#!/bin/sh
# Fails unless the image's server stores a key, and still has it after a restart. It runs in a
# temporary directory and on free ports. Then it says on which other systems the image runs.
# Argument: the image.
set -u
image=$1
# shellcheck source=servers.sh
. "$(dirname "$0")/servers.sh"
# shellcheck source=system-libraries.sh
. "$(dirname "$0")/system-libraries.sh"
work=$(mktemp -d) || exit 1
server=
trap 'stop; rm -rf "$work"' EXIT
trap 'exit 143' HUP INT TERM

fail() {
    tail -n 10 "$work/log" >&2
    echo "the image does not work on this machine: $1; the end of its log is above" >&2
    exit 1
}

start() {
    any=http://127.0.0.1:0
    rm -f "$work/log"
    timeout 300 "$image/bin/kvd" --data-dir "$work/data" --log-format json \
        --listen-client-urls $any --advertise-client-urls $any --listen-peer-urls $any \
        >"$work/log" 2>&1 &
    server=$!
    await_ready "$work/log" "$server" || fail "the server does not start"
}

stop() {
    [ -z "$server" ] || { kill "$server" && wait "$server"; } 2>/dev/null
    server=
}

kvsh() {
    HOME=$work "$image/bin/kvsh" --endpoints "$(address "$work/log" 'serving client traffic')" \
        --dial-timeout 60s --command-timeout 60s "$@"
}

start
kvsh put greeting hello >/dev/null || fail "the server does not store a key"
stop
start
[ "$(kvsh get greeting --print-value-only)" = hello ] || fail "the key is lost after a restart"
echo "the server stores a key, and has it after a restart"
describe_systems "$image"
