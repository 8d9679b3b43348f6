# shellcheck shell=bash
# The registry from which the kubelet pulls the images, and Helm the chart. Buildah builds the
# images outside the guest, where a push would take minutes.

registry=192.0.2.1:5000

builder() {
    logged buildah env BUILDAH_ISOLATION=chroot TMPDIR="$PWD" buildah --root "$PWD/buildah" \
        --runroot "$PWD/buildah-run" --storage-driver vfs "$@"
}

# push_image NAME TAG: the guest unpacks zstd faster than gzip.
push_image() {
    builder push --tls-verify=false --compression-format zstd "$1" "docker://$registry/$1:$2"
}

# Each pod has a container that only holds its namespaces.
publish_pause_image() {
    builder from --name pause scratch
    builder add pause root/usr/bin/busybox /busybox
    builder config --entrypoint '["/busybox", "sleep", "inf"]' pause
    builder commit --rm pause pause
    push_image pause 1
}

publish_kvd_images() {
    builder from --name base scratch
    builder add base root/root/base.tar /
    builder commit --rm base docker.io/library/debian:trixie-slim
    builder build --pull-never --tag kvd root/root/clone/jlink
    push_image kvd 1
    push_image kvd 2
}

publish_chart() {
    logged helm helm package root/root/clone/jlink/deploy/chart
    logged helm helm push --plain-http kvd-*.tgz oci://$registry/charts
}

start_registry() {
    say "a registry with the image and the chart"
    start docker-registry serve "${scripts:?}/config/registry.yaml"
    await curl --silent --show-error --fail http://$registry/v2/
    publish_pause_image
    publish_kvd_images
    publish_chart
}
