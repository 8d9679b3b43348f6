#!/bin/bash
# What the pods run: `member FLAG...`, `await_founders` or `shrink`. The KVD_* variables come from
# the ConfigMaps, which a container reads at each start. Kubernetes would expand two dollar signs.
set -eu

# ready URL: whether the member with this client URL has a quorum. Needs no credentials.
ready() {
    local host=${1#*://}
    # shellcheck disable=SC2016
    timeout 10 bash -c 'exec 3<>"/dev/tcp/$0/2381" &&
        printf "GET /readyz HTTP/1.1\r\nHost: kvd\r\nConnection: close\r\n\r\n" >&3 &&
        read -r _ status _ <&3 && [ "$status" = 200 ]' "${host%:*}" 2>/dev/null
}

# ask COMMAND...: runs kvsh at the voters, with the credentials of a join.
ask() (
    unset "${!ETCDCTL_@}"
    if [ -n "${ETCD_JOIN_CERT-}" ]; then
        set -- --cacert "${ETCD_JOIN_CACERT?}" --cert "$ETCD_JOIN_CERT" --key "$ETCD_JOIN_KEY" "$@"
    fi
    if [ -n "${ETCD_JOIN_USER-}" ]; then
        ETCDCTL_PASSWORD=$(<"$ETCD_JOIN_PASSWORD_FILE")
        export ETCDCTL_PASSWORD ETCDCTL_USER=$ETCD_JOIN_USER
    fi
    kvsh --endpoints "$ETCD_JOIN" --dial-timeout 10s "$@"
)

# Deletes the data of a removed member, once a quorum confirms that it is none of theirs.
discard() {
    local members
    members=$(ask member list)
    if [[ $members != *"://$POD_NAME."* ]]; then
        echo "$POD_NAME was removed from the cluster: deleting its data, to join anew"
        rm -rf "$data/member" ${wal:+"$wal"}
    fi
    rm "$removed"
}

# Runs kvd, and notes if it ends with 0, as a removed member does. The next start decides what
# follows, because the variables of this one may be outdated by then.
run() {
    local status=0 server
    kvd "$@" &
    server=$!
    trap 'kill "$server"; wait "$server"; exit' TERM INT
    wait "$server" || status=$?
    [ "$status" != 0 ] || touch "$removed"
    exit "$status"
}

member() {
    local size=$KVD_MEMBERS removed=/var/lib/kvd/removed data='' wal='' flag
    for flag in "$@"; do
        case $flag in
            -h | --help | --version) exec kvd "$@" ;; # these end with 0 too
            --replica) size=$KVD_REPLICAS ;;
            --data-dir=*) data=${flag#*=} ;;
            --wal-dir=*) wal=${flag#*=} ;;
        esac
    done
    if [ "${POD_NAME##*-}" -ge "$size" ]; then
        echo "$POD_NAME does not join, because the chart's values ask for only $size such pods"
        unset "${!ETCD_JOIN@}"
    elif [ -e "$removed" ]; then
        discard
    elif [[ ,${KVD_FOUNDERS-} == *",$POD_NAME="* ]]; then
        unset "${!ETCD_JOIN@}"
        export ETCD_INITIAL_CLUSTER=$KVD_FOUNDERS ETCD_INITIAL_CLUSTER_STATE=new
    fi
    run "$@"
}

await_founders() {
    local url
    for url in ${ETCD_JOIN//,/ }; do
        echo "waiting for $url"
        until ready "$url"; do sleep 1; done
    done
}

# surplus NAME SIZE: of a list of members, the ids of the pods NAME-SIZE and above. Those that are
# not ready come first, because the removal of another could leave no quorum.
surplus() {
    local id url ordinal down
    while IFS=, read -r id _ _ url _; do
        [[ $url =~ ://$1-([0-9]+)\.$1-peers\. ]] || continue
        ordinal=${BASH_REMATCH[1]}
        [ "$ordinal" -ge "$2" ] || continue
        ready "$url" && down=0 || down=1
        echo "$down $ordinal ${id// /}"
    done | sort -k 1,1rn -k 2,2rn | cut -d ' ' -f 3
}

# remove_surplus NAME SIZE CHECK: removes one member after the other, each after the command CHECK.
remove_surplus() {
    local members id deadline=$((SECONDS + 90))
    while [ "$SECONDS" -lt "$deadline" ]; do
        if members=$(ask member list); then
            id=$(surplus "$1" "$2" <<<"$members" | head -n 1)
            [ -n "$id" ] || return 0
            "$3"
            # Members refuse a change until they have been connected for five seconds.
            ! ask member remove "$id" || continue
        fi
        sleep 1
    done
    echo "cannot remove the members; with users, check the values of join" >&2
    exit 1
}

require_ready() {
    local url
    for url in ${ETCD_JOIN//,/ }; do
        # The removal of a leader is followed by an election.
        ready "$url" || { sleep 5 && ready "$url"; } || {
            echo "no further member is removed, because $url is to stay and is not ready" >&2
            exit 1
        }
    done
}

# shrink NAME MEMBERS REPLICAS: runs before an upgrade, so the variables have the former sizes. An
# upgrade that takes no pod away must not need the cluster, because it may be meant to mend it.
shrink() {
    local former
    IFS=, read -ra former <<<"${ETCD_INITIAL_CLUSTER-}"
    [ "${#former[@]}" -le "$2" ] || remove_surplus "$1" "$2" require_ready
    [ "${KVD_REPLICAS-0}" -le "$3" ] || remove_surplus "$1-replica" "$3" true
}

"$@"
