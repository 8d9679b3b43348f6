#!/bin/sh
# Tries the packages of `mvn -DskipTests -Ppackages package`. Each part in the folder install gets a
# fresh Debian in a container without a network. Ends with "ok", or shows what failed.
#
#   tests/install.sh [FOLDER-OF-PACKAGES [PART...]]
#
# Needs root, a Debian mirror, and the Debian packages debootstrap, systemd-container and procps.
#   KVD_OLD_DEB       a package of an older build to upgrade from; by default the same package
#   KVD_DEBIAN_SUITE  the release of Debian; by default stable
#   KVD_DEBIAN_CACHE  a folder that keeps the downloaded Debian for later runs
set -eu
tests=$(cd "$(dirname "$0")" && pwd)
packages=$(cd "${1:-$tests/../jlink/target/packages}" && pwd)
[ $# -eq 0 ] || shift
[ $# -gt 0 ] || set -- tarball package init move move-settings move-interrupted move-cluster
new=$(ls "$packages"/kvd_*.deb)
work=$(mktemp -d)
root=$work/root
debian=${KVD_DEBIAN_CACHE:-$work/debian}
# shellcheck source=install/machine.sh
. "$tests/install/machine.sh"

trap 'power_off; rm -rf "$work"' EXIT
trap 'exit 143' HUP INT TERM

[ -f "$debian/root/etcd-server.deb" ] || download_debian
for part in "$@"; do
    say "part $part"
    last_write=
    cp -a "$debian" "$root"
    cp "${KVD_OLD_DEB:-$new}" "$root/root/old.deb"
    cp "$new" "$root/root/new.deb"
    # shellcheck source=/dev/null
    . "$tests/install/$part.sh"
    power_off
    rm -rf "$root"
done
printf '\nok\n'
