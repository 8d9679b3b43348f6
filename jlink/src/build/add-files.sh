#!/bin/sh
# Adds launchers, configuration, native libraries, manuals and licence texts to the linked image.
# Arguments: the jlink folder, the image, the JDK modules for plugins, further ones for the server.
set -eu
base=$1 image=$2 modules=$3 of_server=$4
target=$base/target
# shellcheck source=platform.sh
. "$base/src/build/platform.sh"
platform=$(platform_of "$image/bin/java")
libraries=$(native_libraries "$platform")
echo "KVD_PLATFORM=\"$platform\"" >>"$image/release"
# From Debian's JDK, jlink copies 750 MB of debug symbols.
find "$image" -name '*.debuginfo' -exec rm {} +

mkdir -p "$image/conf" "$image/libexec" "$image/plugins"
for name in kvd kvd-demo kvsh; do
    cp "$base/src/image/bin/$name" "$image/bin/$name"
    chmod 755 "$image/bin/$name"
done
# The names of the container's processes.
for name in etcd etcdctl etcdutl; do
    ln -sf ../bin/java "$image/libexec/$name"
done
sed "s/@modules@/$modules,$of_server/" "$base/src/image/conf/kvd.jvm" >"$image/conf/kvd.jvm"
sed "s/@modules@/$modules/" "$base/src/image/conf/kvsh.jvm" >"$image/conf/kvsh.jvm"
cp "$base/src/image/conf/g1.jvm" "$base/src/image/conf/serial.jvm" "$image/conf"
cp "$base/src/image/lib/launch.sh" "$image/lib/launch.sh"
cp "$base/src/image/plugins/README.txt" "$image/plugins/README.txt"
for library in $libraries; do
    install -m 644 "$(find "$target/native" -name "$library")" "$image/lib/"
done
cp "$base/../LICENSE" "$image/LICENSE"

# Man pages, completions and a sample configuration: both programs write their own.
"$image/bin/kvd" manual "$image/share" &
"$image/bin/kvsh" manual "$image/share"
wait $!

# The manual and the files for deployment keep their paths, so that the links between them work.
# Messages name a page as docs/PAGE, which the symbolic link makes a path of the image.
for path in README.md CHANGELOG.md SECURITY.md docs bench/README.md jlink/deploy; do
    to=$image/share/doc/kvd/$(dirname "$path")
    mkdir -p "$to"
    cp -R "$base/../$path" "$to/"
done
ln -sfn share/doc/kvd/docs "$image/docs"

# Licence texts. Those of two libraries come from other jars than the ones that are linked.
mkdir -p "$target/licences/aws-sdk-jar"
cp "$target"/native/aws/META-INF/* "$target/licences/aws-sdk-jar/"
mkdir -p "$target/licences/netty-tcnative-classes-jar"
cp "$target"/native/META-INF/NOTICE.txt "$target"/native/META-INF/license/*boringssl* \
    "$target/licences/netty-tcnative-classes-jar/"
sh "$base/src/build/licences.sh" "$target/mods" "$target/licences" "$image/legal"
# kv.client contains the protobuf descriptors of this library, without its classes.
mkdir "$image/legal/kubernetes-client-java-proto"
cp "$base/src/licences/Apache-2.0.txt" "$image/legal/kubernetes-client-java-proto/"
# kv.admin contains some files of this library.
mkdir "$image/legal/ace-builds"
cp "$base/src/licences/ace-BSD-3-Clause.txt" "$image/legal/ace-builds/"
