#!/bin/bash
# Installs Debian, and writes the guest's disk. Only this script needs a mirror.
# Argument: the image of kvd. It leaves these files in the working directory:
#
#   disk.raw, key      the disk, and root's key for SSH
#   root               the files on that disk
#   root/root/base.tar stands in for the image debian:trixie-slim
#   root/root/clone    a part of the sources, with the image in jlink/target/kvd
scripts=$(dirname "$0")
# shellcheck source=checks.sh
. "$scripts/checks.sh"
export DEBIAN_FRONTEND=noninteractive LC_ALL=C
unset TMPDIR # that folder does not exist in the chroot

# apt_in FOLDER ARGUMENT...
apt_in() {
    logged debian unshare --pid --fork --mount-proc="$1/proc" \
        chroot "$1" eatmydata apt-get --yes --no-install-recommends "${@:2}"
}

install_base() {
    logged debian eatmydata debootstrap --variant=minbase --include=eatmydata trixie base
    cp /etc/hosts base/etc
    apt_in base update
    # The Dockerfile asks for these packages, and the guest has no mirror.
    apt_in base install ca-certificates curl
    install_empty_jdk
}

# The stage source needs only the name of this package.
install_empty_jdk() {
    mkdir -p base/tmp/jdk/DEBIAN
    printf '%s\n' 'Package: openjdk-25-jdk-headless' 'Version: 25' 'Architecture: all' \
        'Maintainer: none' 'Description: a stand-in' >base/tmp/jdk/DEBIAN/control
    logged debian chroot base dpkg-deb --build /tmp/jdk
    logged debian chroot base dpkg --install /tmp/jdk.deb
}

install_guest() {
    cp -a base root
    printf '#!/bin/sh\nexit 101\n' | install /dev/stdin root/usr/sbin/policy-rc.d
    mkdir -p root/etc/initramfs-tools/conf.d
    echo MODULES=list >root/etc/initramfs-tools/conf.d/small
    printf '%s\n' virtio_pci virtio_blk ext4 crc32c >root/etc/initramfs-tools/modules
    apt_in root install linux-image-cloud-amd64 zstd systemd systemd-sysv udev dbus kmod apparmor \
        iproute2 iptables procps openssh-server busybox-static \
        docker.io docker-cli docker-buildx docker-compose containerd containernetworking-plugins
}

# take_offline FOLDER: removes the mirror and the host's network settings.
take_offline() {
    apt_in "$1" clean
    : >"$1/etc/apt/sources.list"
    rm -rf "$1"/var/lib/apt/lists/* "$1/etc/resolv.conf"
    printf '127.0.0.1 localhost\n192.0.2.2 guest\n' >"$1/etc/hosts"
    # Without a name server here, Docker would choose a public one.
    echo 'nameserver 192.0.2.1' >"$1/etc/resolv.conf"
    echo guest >"$1/etc/hostname"
}

configure_guest() {
    printf '[Match]\nName=eth0\n[Network]\nAddress=192.0.2.2/24\nGateway=192.0.2.1\n' \
        >root/etc/systemd/network/eth0.network
    logged debian chroot root systemctl enable systemd-networkd
    logged debian chroot root systemctl disable apparmor docker containerd \
        apt-daily.timer apt-daily-upgrade.timer
    # Timers fire together, because each switch between processes empties QEMU's caches.
    echo TimerSlackNSec=5ms >>root/etc/systemd/system.conf
    ssh-keygen -q -t ed25519 -N '' -C guest -f key
    install -D -m 600 key.pub root/root/.ssh/authorized_keys
}

# add_files IMAGE: copying large files into a running guest would take minutes.
add_files() {
    local clone=root/root/clone kubelet
    tar -C base --exclude=./usr/share/{doc,locale,man,info}/'*' -cf root/root/base.tar .
    mkdir -p $clone/jlink/target
    # Without the Java sources, which Docker would read for many minutes.
    tar -C "$scripts/../.." -c --exclude jlink/target .dockerignore .mvn pom.xml jlink tests/machine \
        | tar -C $clone -x
    cp -a "$1" $clone/jlink/target/kvd
    # The Dockerfile refuses the image that the tests use, which differs only in its training.
    rm -f $clone/jlink/target/kvd/lib/for-tests.txt
    if kubelet=$(command -v kubelet); then cp "$kubelet" root/usr/local/bin; fi
}

say "Debian for the container images"
install_base
say "Debian for the guest"
install_guest
say "the guest's disk"
take_offline base
take_offline root
configure_guest
add_files "$1"
logged debian mke2fs -F -t ext4 -d root disk.raw 16G
