#!/bin/sh
# Runs Maven on a JDK 25. The first call downloads the Maven of .mvn/wrapper/maven-wrapper.properties
# to ~/.m2/wrapper. MVNW_REPOURL names another repository for that; MAVEN_OPTS may name a proxy.
# Without arguments, it builds only what a user needs: the image jlink/target/kvd.
set -eu
wrapper=$(dirname "$0")/.mvn/wrapper

# Prints the folder of a JDK 25: JAVA_HOME, the one on the PATH, or one in a usual place.
find_jdk() {
    javac=$(readlink -f "$(command -v javac)" 2>/dev/null) || javac=
    for jdk in "${JAVA_HOME-}" "${javac%/bin/javac}" /usr/lib/jvm/* "$HOME"/.jdks/* \
        "$HOME"/.sdkman/candidates/java/* /Library/Java/JavaVirtualMachines/*/Contents/Home \
        "$HOME"/Library/Java/JavaVirtualMachines/*/Contents/Home; do
        if [ -x "$jdk/bin/javac" ] && grep -qs '^JAVA_VERSION="25[".]' "$jdk/release"; then
            echo "$jdk"
            return
        fi
    done
    cat >&2 <<END
kvd is built with a JDK 25, and none was found. Install one, or set JAVA_HOME to its folder:
  Debian 13, Ubuntu   apt install openjdk-25-jdk-headless
  Fedora              dnf install java-25-openjdk-devel java-25-openjdk-jmods
  Alpine              apk add openjdk25
  macOS               brew install --cask temurin@25
  others              https://adoptium.net/temurin/releases/?version=25
To run kvd on older systems than this one, take Temurin from the last address.
END
    return 1
}

property() {
    sed -n "s/^$1=//p" "$wrapper/maven-wrapper.properties"
}

download() (
    echo "downloading $url" >&2
    mkdir -p "${maven%/*}"
    work=$(mktemp -d "$maven.XXXXXX")
    trap 'rm -rf "$work"' EXIT
    trap 'exit 143' HUP INT TERM
    # shellcheck disable=SC2086 # a list of options
    "$JAVA_HOME/bin/java" ${MAVEN_OPTS-} "$wrapper/Download.java" "$url" \
        "$(property distributionSha256Sum)" "$work/maven.tar.gz" || {
        echo "set MVNW_REPOURL to a mirror, or use an installed mvn 3.10 or newer" >&2
        exit 1
    }
    tar -C "$work" -xzf "$work/maven.tar.gz"
    [ -d "$maven" ] || mv "$work/${maven##*/}" "$maven"
)

JAVA_HOME=$(find_jdk)
export JAVA_HOME
url=$(property distributionUrl)
[ -z "${MVNW_REPOURL-}" ] || url=$MVNW_REPOURL/org/apache/${url#*/org/apache/}
maven=${MAVEN_USER_HOME:-$HOME/.m2}/wrapper/$(basename "$url" -bin.tar.gz)
[ -d "$maven" ] || download
[ $# -gt 0 ] || set -- -DskipTests -Dmaven.test.skip -pl jlink -am package
exec "$maven/bin/mvn" "$@"
