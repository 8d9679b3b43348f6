# shellcheck shell=bash
# The stages docker, compose and source.

published_endpoint=192.0.2.2:2379
compose_ports=(2379 22379 32379)

docker() { guest docker "$@"; }

start_docker() {
    [ ! -e logs/docker.log ] || return 0
    say "starting Docker"
    logged docker guest systemctl start docker
    logged docker docker import ../base.tar debian:trixie-slim
    docker --version
    docker compose version
}

# build_image TAG OPTION...
build_image() {
    [ -z "$(docker images --quiet "$1")" ] || return 0
    say "docker build of $1"
    logged docker docker build --tag "$@" jlink
}

# has_started_or_ended CONTAINER
has_started_or_ended() {
    is_ready $published_endpoint \
        || ! guest test -d "/sys/fs/cgroup/system.slice/docker-$1.scope"
}

# run_container NAME ARGUMENT...: starts a member, and waits until it is ready.
run_container() {
    local id
    id=$(docker run --detach --pull never --publish 2379:2379 \
        --env-file tests/machine/config/slow.env --name "$@")
    await has_started_or_ended "$id"
    expect running docker inspect --format '{{.State.Status}}' "$1"
}

# stop_cleanly CONTAINER
stop_cleanly() {
    logged docker docker stop --time 300 "$1"
    expect 0 docker inspect --format '{{.State.ExitCode}}' "$1"
}

check_default_image() {
    say "the default image: a named volume, a read-only root, no capabilities, 256 MB"
    run_container default --volume data:/var/lib/kvd --read-only --cap-drop ALL --memory 256m kvd
    expect OK client $published_endpoint put greeting hello
    expect hello docker exec default kvsh get greeting --print-value-only
    stop_cleanly default
    expect 10001 guest stat --format %u /var/lib/docker/volumes/data/_data/default.etcd/member
}

check_etcd_image() {
    say "the target etcd: etcd's command and flags, and a bind mount"
    run_container etcd --volume /srv/etcd:/etcd-data kvd:etcd /usr/local/bin/etcd \
        --data-dir /etcd-data --listen-client-urls http://0.0.0.0:2379 \
        --advertise-client-urls http://$published_endpoint
    expect OK docker exec etcd etcdctl put greeting hello
    expect hello client $published_endpoint get greeting --print-value-only
    stop_cleanly etcd
    expect 0 guest stat --format %u /srv/etcd/member
}

check_bitnami_image() {
    say "the target bitnami: a Compose file with root's password and the health check"
    expect_failure 'No password is set' docker run --rm --pull never kvd:bitnami
    logged docker docker compose --file tests/machine/config/compose-bitnami.yaml up --wait
    expect OK client $published_endpoint --user root:secret put greeting hello
    expect_failure 'user name is empty' client $published_endpoint get greeting
    stop_cleanly bitnami
    expect 1001 guest stat --format %u /var/lib/docker/volumes/bitnami_data/_data/data/member
}

stage_docker() {
    start_docker
    build_image kvd:latest
    check_default_image
    build_image kvd:etcd --target etcd
    check_etcd_image
    build_image kvd:bitnami --target bitnami
    check_bitnami_image
}

compose() {
    logged docker docker compose --file jlink/deploy/compose.yaml \
        --file tests/machine/config/compose-slow.yaml "$@"
}

# is_healthy CONTAINER: `compose up --wait` polls so often that it would starve three members.
is_healthy() {
    guest curl --silent --unix-socket /run/docker.sock "http://localhost/containers/$1/json" \
        | grep -o '"Status":"healthy"'
}

stage_compose() {
    local port
    start_docker
    build_image kvd:latest
    say "compose.yaml: three members take writes, and the health check passes"
    compose up --detach
    for port in "${compose_ports[@]}"; do
        forward_port "$port"
        await is_ready "127.0.0.1:$port"
        expect OK client "127.0.0.1:$port" put "port/$port" "$port"
        # Without TLS, other machines must not reach the members.
        expect_failure 'Failed to connect' is_ready "192.0.2.2:$port"
    done
    await is_healthy kvd-m1-1
    compose stop
    expect $'0\n0\n0' docker inspect --format '{{.State.ExitCode}}' kvd-m{1,2,3}-1

    say "compose.yaml: new containers have the data"
    compose down
    compose up --detach
    for port in "${compose_ports[@]}"; do
        await is_ready "127.0.0.1:$port"
        expect $'22379\n2379\n32379' client "127.0.0.1:$port" get --prefix port/ --print-value-only
    done
    compose down --volumes --timeout 0
}

check_foreign_program() {
    say "docker build refuses a program that cannot run, and names the build from source"
    guest install -D /dev/stdin ../foreign/target/kvd/bin/kvd <<<'#!/no/such/loader'
    guest cp -R jlink/Dockerfile jlink/src ../foreign
    # Docker also prints the Dockerfile's text, which does not have the processor's name.
    expect_failure 'with glibc on x86_64.*docker build --file' docker build ../foreign
}

# Checks which stages and files a build from source takes. It compiles nothing: see config/mvnw.
stage_source() {
    start_docker
    guest cp tests/machine/config/mvnw mvnw
    say "from source, with a stand-in for Maven: compose.yaml builds its missing image"
    compose up --detach
    expect 'built from source' docker exec kvd-m3-1 etcd --version
    compose down --volumes --timeout 0
    logged docker docker image rm kvd

    say "from source, with a stand-in for Maven: docker build"
    logged docker docker build --file jlink/Dockerfile --target etcd --tag kvd:source .
    expect 'built from source' docker run --rm --pull never kvd:source etcd --version
    check_foreign_program
}
