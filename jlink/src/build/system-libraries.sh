# shellcheck shell=sh
# Finds the system's libraries that an image for Linux with glibc needs. They depend on the JDK:
# a distribution links its JDK against its own glibc and zlib.
#
# The native libraries inside lib/modules are the same with every JDK. SystemLibrariesIT checks
# that they need nothing more.

# linked_libraries IMAGE: prints the needed libraries outside the image, such as libz.so.1, and the
# needed versions of symbols, such as GLIBC_2.17.
linked_libraries() (
    cd "$1" || exit
    unset LD_PRELOAD LD_LIBRARY_PATH
    # ldd also lists the versions that the system's libraries need. Their paths are absolute.
    {
        find . -name '*.so' | sed 's,.*/,bundled ,'
        LC_ALL=C find . -type f \( -name '*.so' -o -perm -100 \) -exec ldd -v {} \; 2>/dev/null
    } | awk '$1 == "bundled" { bundled[$2] }
        /:$/ { in_image = $1 ~ /^\.\// }
        $1 in bundled { next }
        $2 == "=>" { print $1 }
        $3 == "=>" && in_image { gsub(/[()]/, "", $2); print $2 }' | sort -u
)

# debian_package NAME: prints the package that has a library, or a version of symbols. The first
# release with that version follows. An unknown name is printed as it is.
debian_package() {
    case $1 in
        GLIBC_2.*) echo "libc6 ${1#GLIBC_}" ;;
        GLIBC_ABI_DT_RELR) echo libc6 2.36 ;;
        libc.so.6 | libm.so.6 | libdl.so.2 | libpthread.so.0 | librt.so.1 | libutil.so.1 \
            | *ld-linux* | GLIBC_*) echo libc6 ;;
        libgcc_s.so.1 | GCC_*) echo libgcc-s1 ;;
        libz.so.1) echo zlib1g ;;
        ZLIB_*) echo "zlib1g 1:${1#ZLIB_}" ;;
        # RocksDB needs the library of GCC 7, so older ones have no rows.
        libstdc++.so.6 | GLIBCXX_3.4 | GLIBCXX_3.4.? | GLIBCXX_3.4.1? | GLIBCXX_3.4.2[0-3] \
            | CXXABI_1.3 | CXXABI_1.3.? | CXXABI_1.3.1[01]) echo libstdc++6 7 ;;
        GLIBCXX_3.4.2[45]) echo libstdc++6 8 ;;
        GLIBCXX_3.4.2[6-8] | CXXABI_1.3.12) echo libstdc++6 10 ;;
        GLIBCXX_3.4.29 | CXXABI_1.3.13) echo libstdc++6 11 ;;
        GLIBCXX_3.4.30) echo libstdc++6 12 ;;
        GLIBCXX_3.4.3[1-3] | CXXABI_1.3.1[45]) echo libstdc++6 14 ;;
        GLIBCXX_3.4.34) echo libstdc++6 15 ;;
        *) echo "$1" ;;
    esac
}

# needed_packages IMAGE: prints the needed libraries in the form of Debian's field Depends.
needed_packages() {
    linked_libraries "$1" | while read -r library; do debian_package "$library"; done \
        | LC_ALL=C sort -k 1,1 -k 2,2Vr \
        | awk '!seen[$1]++ { printf "%s%s%s", (NR > 1 ? ", " : ""), $1, ($2 ? " (>= " $2 ")" : "") }'
}

# describe_systems IMAGE: says on which systems an image of any platform runs.
describe_systems() (
    platform=$(sed -n 's/^KVD_PLATFORM="\(.*\)"/\1/p' "$1/release")
    if [ "${platform%-*}" != linux ]; then
        echo "the image runs on $platform, on the systems that the JDK of this build supports"
        exit
    fi
    packages=$(needed_packages "$1")
    echo "the image runs on $platform with: $packages" | sed 's/libc6/glibc/'
    case $packages in
        *'libc6 (>= 2.17)'*) ;;
        *) echo "for systems with an older glibc, build with Temurin; see docs/install.md" ;;
    esac
)
