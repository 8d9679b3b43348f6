#!/bin/sh
# Builds all targets of jlink/Dockerfile with Buildah from the image of the last build, and runs
# them. The base is a Debian from debootstrap, so no daemon and no registry is needed. Ends with "ok".
#
# Needs root, buildah, and debootstrap with a mirror. The argument is etcd 3.5, statically linked,
# with etcdctl beside it.
set -eu
etcd=$(realpath -s "${1:?name the program of etcd 3.5}")
jlink=$(cd "$(dirname "$0")/../jlink" && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
trap 'exit 143' HUP INT TERM
export BUILDAH_ISOLATION=chroot
builder="buildah --root $work/storage --runroot $work/run --storage-driver vfs"

say() { printf '\n== %s\n' "$*"; }

say "a fresh Debian"
debootstrap --variant=minbase stable "$work/debian" >"$work/debootstrap.log" \
    || { tail "$work/debootstrap.log"; exit 1; }
base=$($builder from scratch)
$builder add --quiet "$base" "$work/debian" /
$builder commit --quiet --rm "$base" docker.io/library/debian:stable-slim

# The Dockerfile refuses the image that the tests use, which differs only in its training.
mkdir -p "$work/context/target"
cp -R "$jlink/Dockerfile" "$jlink/src" "$work/context"
cp -RL "$jlink/target/linked/kvd" "$work/context/target"
rm -f "$work/context/target/kvd/lib/for-tests.txt"

# check IMAGE USER CLIENT: starts the image's own command in a network of its own, and stores a key.
check() {
    command=$($builder inspect --type image --format '{{index .OCIv1.Config.Cmd 0}}' "$1")
    # shellcheck disable=SC2016,SC2086
    unshare --net sh -c 'ip link set lo up && exec "$@"' sh \
        $builder run "$($builder from --pull-never "$1")" -- sh -ec '
            [ "$(id -u)" = "$1" ]
            "$0" >/tmp/server.log 2>&1 &
            until grep -q "serving client traffic" /tmp/server.log; do
                kill -0 $! || { cat /tmp/server.log; exit 1; }
                sleep 1
            done
            "$2" put greeting hello
            [ "$("$2" get greeting --print-value-only)" = hello ]
            [ -d default.etcd/member ]
            kill $!
            wait $! || [ $? -eq 143 ]' "$command" "$2" "$3" </dev/null
}

say "the default target"
$builder build --pull-never --tag kvd "$work/context"
check kvd 10001 kvsh

say "the target etcd"
$builder build --pull-never --target etcd --tag kvd:etcd "$work/context"
check kvd:etcd 0 etcdctl

say "the target bitnami"
$builder build --pull-never --target bitnami --tag kvd:bitnami "$work/context"
# The end of its PID namespace ends all containers, also after a failure.
unshare --net --pid --mount-proc --kill-child \
    "$jlink/../tests/container-bitnami.sh" "$builder" "${etcd%/*}" "$work" </dev/null

printf '\nok\n'
