#!/bin/sh
# Packs the image as a tarball and as a Debian package, with a bill of materials and checksums. The
# same image always gives the same bytes. Needs GNU tar and gzip. The Debian package is left out
# without dpkg-deb, and for an image that is not for glibc.
# Arguments: the jlink folder, the image, the output folder, the version, the CycloneDX file of the
# libraries, the zipped Maven repository.
# For the package's maintainer, set Debian's variables DEBFULLNAME and DEBEMAIL.
set -eu
base=$1 image=$2 out=$3 version=$4 libraries=$5 repository=$6
epoch=1767225600 # of all files: 2026-01-01, as in the jars

platform=$(sed -n 's/^KVD_PLATFORM="\(.*\)"/\1/p' "$image/release")
java=$(sed -n 's/^JAVA_VERSION="\(.*\)"/\1/p' "$image/release")
architecture=${platform##*-}
tar=$(command -v gtar || echo tar)
if ! "$tar" --version 2>&1 | grep -q GNU; then
    echo "the packages need GNU tar: brew install gnu-tar, or apk add tar" >&2
    exit 1
fi
mkdir -p "$out"
work=$(mktemp -d "$out/work.XXXXXX")
trap 'rm -rf "$work"' EXIT
trap 'exit 143' HUP INT TERM

# The tarball has one folder, which runs where it is unpacked. S leaves the targets of links unchanged.
name=kvd-$version-$platform
"$tar" --directory="$image" --transform="s,^\.,$name,S" --sort=name --format=gnu --mtime="@$epoch" \
    --owner=0 --group=0 --numeric-owner --mode=u=rwX,go=rX --create . \
    | gzip --no-name -1 >"$work/$name.tar.gz"
mv "$work/$name.tar.gz" "$out/"

# Maven knows the libraries, but not the Java runtime in the image.
runtime='"type" : "platform", "name" : "openjdk", "version" : "'$java'",
      "cpe" : "cpe:2.3:a:oracle:openjdk:'$java':*:*:*:*:*:*:*",
      "licenses" : [ { "expression" : "GPL-2.0-only WITH Classpath-exception-2.0" } ]'
runtime=$runtime awk '{ print }
    /^  "components" : \[$/ { print "    { " ENVIRON["runtime"] " },"; added = 1 }
    END { if (!added) { print "no components in " FILENAME >"/dev/stderr"; exit 1 } }' \
    "$libraries" >"$out/$name.cdx.json"

cp "$repository" "$out/kvd-$version-maven.zip"

# checksums [FILE]: writes SHA256SUMS, for the three files above and this one.
checksums() (
    cd "$out"
    # shellcheck disable=SC2046
    $(command -v sha256sum || echo shasum -a 256) "$name.cdx.json" "$name.tar.gz" \
        "kvd-$version-maven.zip" "$@" >SHA256SUMS
)

if [ "$platform" != "linux-$architecture" ] || ! command -v dpkg-deb >/dev/null; then
    echo "no Debian package: it needs dpkg-deb and an image for glibc"
    checksums
    exit
fi

# shellcheck source=system-libraries.sh
. "$base/src/build/system-libraries.sh"
needed=$(needed_packages "$image")
case $needed in
    '' | *.so* | *_*)
        echo "cannot name the Debian packages of all libraries that ldd finds: ${needed:-none};" \
            "build with Temurin, or extend jlink/src/build/system-libraries.sh" >&2
        exit 1 ;;
esac

# The Debian package has the image in /usr/lib/kvd, and manuals and completions where Debian has them.
root=$work/root
home=$root/usr/lib/kvd
doc=$root/usr/share/doc/kvd
mkdir -p "$root/DEBIAN" "$root/etc/default" "$root/usr/bin" "$root/usr/lib/systemd/system"
cp -R "$image" "$home"
rm "$home/LICENSE"
mv "$home/share" "$root/usr/share"
ln -sfn ../../share/doc/kvd/docs "$home/docs"
mv "$root/usr/share/zsh/site-functions" "$root/usr/share/zsh/vendor-completions"
gzip --no-name -9 "$root"/usr/share/man/man1/*
ln -s ../lib/kvd/bin/kvd ../lib/kvd/bin/kvsh "$root/usr/bin/"
cp "$base/src/debian/kvd.default" "$root/etc/default/kvd"
cp "$base/src/debian/kvd.service" "$root/usr/lib/systemd/system/kvd.service"
mkdir "$root/usr/sbin" "$root/usr/lib/systemd/system/kvd.service.d"
cp "$base/src/debian/kvd-etcd.conf" "$root/usr/lib/systemd/system/kvd.service.d/etcd.conf"
cp -R "$base/src/debian/move" "$home/move"
ln -s ../lib/kvd/move/kvd-move-from-etcd "$root/usr/sbin/"
cp "$base/src/debian/copyright" "$doc/copyright"

# A snapshot is older than its release, so its version must sort before it.
debian=$(echo "$version" | sed 's/-SNAPSHOT$/~snapshot/')
maintainer="${DEBFULLNAME:-kvd} <${DEBEMAIL:-root@localhost}>"
printf 'kvd (%s) unstable; urgency=medium\n\n  * Version %s.\n\n -- %s  %s\n' "$debian" "$version" \
    "$maintainer" "$(LC_ALL=C date -u -d "@$epoch" '+%a, %d %b %Y %H:%M:%S +0000')" \
    | gzip --no-name -9 >"$doc/changelog.gz"

size=$(find "$root" -type f -printf '%s\n' | awk '{ k += int(($1 + 1023) / 1024) } END { print k }')

cp "$base/src/debian/postinst" "$base/src/debian/prerm" "$base/src/debian/postrm" "$root/DEBIAN/"
echo /etc/default/kvd >"$root/DEBIAN/conffiles"
sed -e "s/@version@/$debian/" -e "s/@architecture@/$architecture/" \
    -e "s/@maintainer@/$maintainer/" -e "s/@size@/$size/" -e "s/@libraries@/$needed/" \
    "$base/src/debian/control" >"$root/DEBIAN/control"
(cd "$root" && find etc usr -type f -exec md5sum {} + | LC_ALL=C sort -k 2) >"$root/DEBIAN/md5sums"

chmod -R u=rwX,go=rX "$root"
chmod 600 "$root/etc/default/kvd" # it takes the secrets of S3, and only systemd reads it
chmod 755 "$root"/DEBIAN/p* "$home/move/kvd-move-from-etcd"
find "$root" -exec touch --no-dereference --date="@$epoch" {} +
SOURCE_DATE_EPOCH=$epoch dpkg-deb --root-owner-group -Zgzip -z1 --build "$root" \
    "$out/kvd_${debian}_$architecture.deb"
checksums "kvd_${debian}_$architecture.deb"
