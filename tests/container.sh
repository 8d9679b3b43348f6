#!/bin/bash
# Builds all targets of jlink/Dockerfile with Buildah from an image of kvd, and runs them. Then it
# builds the last commit from source. Ends with "ok".
#
# Needs root, buildah, python3, and debootstrap with a mirror. The arguments are the image, and
# etcd 3.5, statically linked, with etcdctl beside it.
set -eu
linked=$(realpath "${1:?name an image of kvd, such as jlink/target/kvd}")
etcd=$(realpath -s "${2:?name the program of etcd 3.5}")
tests=$(cd "$(dirname "$0")" && pwd)
jlink=$tests/../jlink
# shellcheck source=container-base.sh
. "$tests/container-base.sh"
create_base_image

context=$work/context
program=$context/target/kvd
build() { buildah build --pull-never --layers "$@" "$context"; }
mkdir -p "$context/target"
cp -R "$jlink"/{Dockerfile,.dockerignore,src} "$context"

say "builds that must fail"
from_source='docker build --file jlink/Dockerfile'
fails_with "$from_source" build
cp -R "$jlink/src/image" "$program"
printf '\xcf\xfa\xed\xfe\x0c\0\0\x01' >"$program/bin/java" # begins a program for macOS
chmod +x "$program"/bin/*
fails_with "$from_source" build
echo 'only for tests' >"$program/lib/for-tests.txt"
fails_with 'only for tests' build
sed -i 's/$/\r/' "$context/src/container/etcd"
fails_with CRLF build
cp "$jlink/src/container/etcd" "$context/src/container"
rm -r "$program"

# The image that the tests use differs only in its training. Its modes are those of umask 077.
cp -R "$linked/." "$program"
rm -f "$program/lib/for-tests.txt"
chmod -R go= "$context"

say "the default target"
build --tag kvd
check_image kvd 10001 kvsh

say "the target etcd"
build --target etcd --tag kvd:etcd
check_image kvd:etcd 0 etcdctl
buildah run "$(buildah from --pull-never kvd:etcd)" -- test -d /var/etcd </dev/null

say "the target bitnami"
build --target bitnami --tag kvd:bitnami
# The end of its PID namespace ends all containers, also after a failure.
unshare --net --pid --mount-proc --kill-child \
    "$tests/container-bitnami.sh" buildah "${etcd%/*}" "$work" </dev/null

say "a build from source"
"$tests/container-source.sh" "$work"
check_image kvd:source 10001 etcdctl

printf '\nok\n'
