# shellcheck shell=sh
# What differs between platforms. A platform has a name as in etcd's releases, such as linux-amd64
# or darwin-arm64, with linux-musl for a Linux whose C library is musl.

# platform_of JAVA: the platform of this Java program. It may differ from that of the shell and of
# Maven, as with a JDK for x86-64 on a Mac with arm64.
platform_of() {
    settings=$("$1" -XshowSettings:properties -version 2>&1)
    system=$(echo "$settings" | sed -n 's/^ *os\.name = //p')
    architecture=$(echo "$settings" | sed -n 's/^ *os\.arch = //p')
    case $architecture in
        x86_64) architecture=amd64 ;;
        aarch64) architecture=arm64 ;;
    esac
    case $system in
        # A program contains the path of its dynamic linker.
        Linux) if grep -q /ld-musl- "$1"; then system=linux-musl; else system=linux; fi ;;
        Mac*) system=darwin ;;
        '') echo "$1 does not run: $settings" >&2; return 1 ;;
        *) echo "kvd runs on Linux and macOS, not on $system; on Windows, use WSL" >&2; return 1 ;;
    esac
    echo "$system-$architecture"
}

# native_libraries PLATFORM: the files of RocksDB and Netty for the platform. Netty's need glibc;
# without it, Java's NIO takes the place of epoll, and Java's TLS that of BoringSSL.
native_libraries() {
    case $1 in
        linux-amd64)
            echo librocksdbjni-linux64.so libnetty_transport_native_epoll_x86_64.so \
                libnetty_tcnative_linux_x86_64.so ;;
        linux-arm64)
            echo librocksdbjni-linux-aarch64.so libnetty_transport_native_epoll_aarch_64.so \
                libnetty_tcnative_linux_aarch_64.so ;;
        linux-musl-amd64) echo librocksdbjni-linux64-musl.so ;;
        linux-musl-arm64) echo librocksdbjni-linux-aarch64-musl.so ;;
        darwin-amd64) echo librocksdbjni-osx-x86_64.jnilib ;;
        darwin-arm64) echo librocksdbjni-osx-arm64.jnilib ;;
        *) echo "kvd runs on amd64 and arm64, not on $1" >&2; return 1 ;;
    esac
}
