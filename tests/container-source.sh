#!/bin/bash
# The part of container.sh that builds the last commit from source, with a git URL as the context.
# The result is the image kvd:source. The argument is a folder for files.
set -eu
root=$(cd "$(dirname "$0")/.." && pwd)
cd "$1"
git init --quiet --bare --initial-branch=main kvd.git
git -C kvd.git fetch --quiet --depth=1 "$root" HEAD:main

# Git for Windows has this setting by default.
git clone --quiet --config core.autocrlf=true "file://$PWD/kvd.git" windows
if git -C windows ls-files --eol | grep w/crlf; then
    echo "a checkout on Windows gives these files CRLF" >&2
    exit 1
fi

port=$(python3 -c 'import socket; print(socket.create_server(("127.0.0.1", 0)).getsockname()[1])')
url=git://127.0.0.1:$port/kvd.git
git daemon --listen=127.0.0.1 --port="$port" --export-all --base-path="$PWD" "$PWD/kvd.git" &
trap 'kill $!' EXIT
until git ls-remote "$url" 2>/dev/null; do
    kill -0 $!
    sleep 0.2
done
build() { buildah build --pull-never --layers --file jlink/Dockerfile "$@"; }
build --tag kvd:source "$url#main"

# The image is trained, and has neither the tools of the build nor the JDK's debug symbols.
# shellcheck disable=SC2016 # the container's shell runs the command
buildah run "$(buildah from --pull-never kvd:source)" -- sh -exc '
    [ -s /usr/lib/kvd/lib/kvd.aot ]
    [ ! -e /usr/lib/jvm ]
    [ -z "$(find /usr/lib/kvd -name "*.debuginfo")" ]' </dev/null

# A changed source file leaves the JDK and Maven's downloads in the cache.
git clone --quiet "$url" changed
cd changed
build --target downloads --iidfile ../before .
echo >>kv.api/src/main/java/module-info.java
build --target downloads --iidfile ../after .
cmp ../before ../after

# The build itself has downloaded nothing more.
downloads_of() {
    buildah run "$(buildah from --pull-never "$1")" -- \
        find /root/.m2 -name '*.jar' -o -name '*.exe' </dev/null | sort
}
build --target build --tag kvd:build "$url#main"
downloads_of "$(<../after)" >../downloads
[ -s ../downloads ]
downloads_of kvd:build | diff ../downloads -
