# shellcheck shell=bash
# What container.sh and release.sh share: the temporary folder $work, a Buildah that stores its
# images there, and a base image from debootstrap. So they need no daemon and no public registry.
work=$(mktemp -d)
# vfs needs far more time and disk, but overlay does not work on a container's root file system.
driver=vfs
case $(stat --file-system --format %T "$work") in ext* | xfs | btrfs | tmpfs) driver=overlay ;; esac
export BUILDAH_ISOLATION=chroot CONTAINERS_STORAGE_CONF=$work/storage.conf
cat >"$CONTAINERS_STORAGE_CONF" <<END
[storage]
driver = "$driver"
graphroot = "$work/storage"
runroot = "$work/run"
[storage.options.overlay]
skip_mount_home = "true"
END
# A container that was killed is mounted twice, and `buildah umount` would undo only one mount.
trap 'jobs -rp | xargs -r kill; wait; buildah rm --all >/dev/null; rm -rf "$work"' EXIT
trap 'exit 143' HUP INT TERM

say() { printf '\n== %s\n' "$*"; }

# fails_with TEXT COMMAND...
fails_with() {
    local said
    # Buildah prints each step, and with it the messages that the step might give.
    if said=$("${@:2}" 2>&1) || [[ $(grep -v 'STEP ' <<<"$said") != *"$1"* ]]; then
        echo "expected a failure with '$1', but got: $said" >&2
        return 1
    fi
}

create_base_image() {
    local base authorities=/usr/local/share/ca-certificates
    say "a fresh Debian"
    debootstrap --variant=minbase trixie "$work/debian" >"$work/debootstrap.log" \
        || { tail "$work/debootstrap.log"; exit 1; }
    rm -f "$work"/debian/var/cache/apt/archives/*.deb
    # A mirror of Maven Central may need the host's own CAs.
    [ ! -d $authorities ] || cp -RL $authorities "$work/debian/usr/local/share"
    base=$(buildah from scratch)
    buildah add --quiet "$base" "$work/debian" /
    buildah commit --quiet --rm "$base" docker.io/library/debian:trixie-slim
}

# check_image IMAGE USER CLIENT: starts the image's own command in a network of its own, and stores
# a key.
check_image() {
    local command
    command=$(buildah inspect --type image --format '{{index .OCIv1.Config.Cmd 0}}' "$1")
    # shellcheck disable=SC2016 # the container's shell expands the variables
    unshare --net --pid --mount-proc --kill-child sh -c 'ip link set lo up && exec "$@"' sh \
        buildah run --env ALLOW_NONE_AUTHENTICATION=yes "$(buildah from --pull-never "$1")" \
        -- sh -ec '
            [ "$(id -u)" = "$1" ]
            "$0" >/tmp/server.log 2>&1 &
            until grep -qs "serving client traffic" /tmp/server.log; do
                kill -0 $! || { cat /tmp/server.log; exit 1; }
                sleep 1
            done
            export ETCDCTL_DIAL_TIMEOUT=60s ETCDCTL_COMMAND_TIMEOUT=60s
            "$2" put greeting hello
            [ "$("$2" get greeting --print-value-only)" = hello ]
            [ -d default.etcd/member ] || [ -d /bitnami/etcd/data/member ]
            kill $!
            wait $! || [ $? -eq 143 ]' "$command" "$2" "$3" </dev/null
}
