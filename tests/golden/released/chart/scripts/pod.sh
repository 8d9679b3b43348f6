#!/bin/bash
# What the pods run: `member`, `restore`, `prepare` or `await_founders`. The KVD_* variables come
# from the ConfigMaps, which a container reads at each start. Kubernetes would expand two dollar
# signs.
set -eu

# holds NUMBER: whether no marker has withdrawn what the revision with this number permits.
holds() { [[ $1 == always || $1 -gt ${KVD_FOUNDED-0} && $1 -gt ${KVD_ROLLED_BACK-0} ]]; }

# permitted ACTION END: logs and returns whether the permission of the ConfigMap holds.
permitted() {
    if ! holds "$KVD_PERMIT"; then
        echo "$1 has ended, so an empty volume only joins." \
            "The ConfigMap $RELEASE-founded or $RELEASE-rolled-back records that"
        return 1
    fi
    echo "$1 is permitted: an empty volume starts a new cluster." \
        "Helm ends that when all voters are ready; with other tools, $2 then"
}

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
    set -- --endpoints "$ETCD_JOIN" --dial-timeout 30s --command-timeout 30s "$@"
    if [ -n "${ETCD_JOIN_USER-}" ]; then
        ETCDCTL_PASSWORD=$(<"$ETCD_JOIN_PASSWORD_FILE")
        export ETCDCTL_PASSWORD ETCDCTL_USER=$ETCD_JOIN_USER
        # The shell drops all line feeds at the end. A founder drops only the last line
        # break, and a byte order mark. Either may have set the password, so try both.
        IFS= read -r -d $'\0' stored <"$ETCD_JOIN_PASSWORD_FILE" || true
        stored=${stored#$'\xef\xbb\xbf'}
        case $stored in
            *$'\r\n') stored=${stored%??} ;;
            *$'\n') stored=${stored%?} ;;
        esac
        if [ "$stored" != "$ETCDCTL_PASSWORD" ] && ETCDCTL_PASSWORD=$stored kvsh "$@"; then
            return
        fi
    fi
    kvsh "$@"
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
    # After a clean stop, kvd ends by SIGTERM. Kubernetes would show that code, 143, as an error.
    trap 'kill "$server"; wait "$server" || exit $(($? == 143 ? 0 : $?)); exit 0' TERM INT
    wait "$server" || status=$?
    [ "$status" != 0 ] || touch "$removed"
    exit "$status"
}

# Whether kvd would convert the data directory: it has a database, and no trace of kvd.
has_etcd_data() {
    [[ -e $data/member/snap/db && ! -e $data/member/storage-engine ]] \
        && ! head -c 9 "$data/member/snap/db" | grep -q 'kvd guard'
}

# require_takeover FLAG...: other charts name their claims alike, but not their pods. Converted
# members that do not find each other have no quorum to change their URLs, and etcd cannot start.
require_takeover() {
    local report stored own url
    local differs='stored the peer URL ([^ ]+), but --initial-advertise-peer-urls is ([^ ;]+)'
    report=$(kvd check "$@") || { echo "$report" >&2; exit 1; }
    [[ $report =~ $differs ]] || return 0
    stored=${BASH_REMATCH[1]} own=${BASH_REMATCH[2]}
    for url in ${stored//,/ }; do
        # The search domains complete a name that has at least the pod and its service.
        [[ $url != *.* || $own != "${url%:*}"?(.*)":${url##*:}" ]] || return 0
    done
    echo "refused: the claim data-$POD_NAME has data of etcd with the peer URL $stored, but this" \
        "pod serves $own. Nothing was converted. Uninstall this release, start etcd again, and" \
        "move by a snapshot: see docs/bitnami-chart.md" >&2
    exit 1
}

member() {
    local size=$KVD_MEMBERS keep=${KVD_KEEP_MEMBERS-} data='' wal='' flag
    local removed=/var/lib/kvd/removed force=/var/lib/kvd/force-new-cluster
    for flag in "$@"; do
        case $flag in
            -h | --help | --version) exec kvd "$@" ;; # these end with 0 too
            --replica) size=$KVD_REPLICAS keep=${KVD_KEEP_REPLICAS-} ;;
            --data-dir=*) data=${flag#*=} ;;
            --wal-dir=*) wal=${flag#*=} ;;
        esac
    done
    if has_etcd_data; then require_takeover "$@"; fi
    if [ -e "$force" ]; then
        rm "$force" # a later start would remove the other members again
        [ -d "$data/member" ] || { echo "$POD_NAME has no data to force a cluster from"; exit 1; }
        unset "${!ETCD_JOIN@}"
        set -- "$@" --force-new-cluster
    elif [ "${POD_NAME##*-}" -ge "$size" ] || [ "${POD_NAME##*-}" -ge "${keep:=$size}" ]; then
        echo "$POD_NAME does not join: the values ask for $size such pods, and the last hook for" \
            "${keep:-$size}. To keep this pod, upgrade with hooks to a size that includes it"
        unset "${!ETCD_JOIN@}"
    elif [ -e "$removed" ]; then
        discard
    elif [[ ,${KVD_PERMIT_FOUNDERS-} == *",$POD_NAME="* ]] \
            && permitted founding "set clusterState=existing"; then
        unset "${!ETCD_JOIN@}"
        export ETCD_INITIAL_CLUSTER=$KVD_PERMIT_FOUNDERS ETCD_INITIAL_CLUSTER_STATE=new
    fi
    run "$@"
}

# restore TOKEN backup|snapshot ARGUMENT...
restore() {
    local value=backup.restore serving='' blocker data='' flag
    [ "$2" = backup ] || value=snapshot.file
    [ "${KVD_PERMIT_RESTORE-}" = "$1" ] || return 0
    permitted restoring "clear $value and set clusterState=existing" || return 0
    for flag in "$@"; do [[ $flag != --data-dir=* ]] || data=${flag#*=}; done
    if [ "$2" = snapshot ] && has_etcd_data; then
        echo "refused: the claim data-$POD_NAME has data of etcd, which is the way back." \
            "Install this chart under another name: see docs/bitnami-chart.md" >&2
        exit 1
    fi
    # A member that is restored twice has forgotten its votes and entries. A backup shows whether
    # the new cluster has run; for a snapshot, only the other voters do.
    [[ $2 = backup || -d $data/member ]] || survey "$KVD_MEMBERS"
    [ -n "$serving" ] || exec kvd "$2" restore "${@:3}"
    rm -rf "$data/restoring" # what an interrupted restore has left would stop the member
    echo "nothing is restored: $serving is ready, so this pod joins"
}

advise() {
    echo "While no voter is ready, Kubernetes gives changed values to one pod only. If the others" \
        "need them, run after the change is applied: kubectl delete pod --namespace $NAMESPACE" \
        "--selector app.kubernetes.io/instance=$RELEASE,app.kubernetes.io/name=kvd"
}

await_founders() {
    local url
    advise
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
        down=0
        ready "$url" || { down=1 && echo "$1-$ordinal is not ready" >&2; }
        echo "$down $ordinal ${id// /}"
    done | sort -k 1,1rn -k 2,2rn | cut -d ' ' -f 3
}

# remove_surplus NAME SIZE CHECK: removes one member after the other, each after the command CHECK.
remove_surplus() {
    local members id='' deadline=$((SECONDS + 90))
    # The list is read once more after a removal, which may have been the last.
    while [[ $SECONDS -lt $deadline || -n $id ]]; do
        id=''
        if members=$(ask member list); then
            id=$(surplus "$1" "$2" <<<"$members" | head -n 1)
            [ -n "$id" ] || return 0
            [ "$SECONDS" -lt "$deadline" ] || break
            "$3"
            echo "removing the member $id"
            # Members refuse a change until they have been connected for five seconds.
            ! ask member remove "$id" || continue
        fi
        sleep 1
    done
    echo "cannot remove the members; with authentication, check the values of join" >&2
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

# survey COUNT: of that many voters, sets $serving to the last that is ready, and $blocker to one
# before it that is not. Kubernetes replaces pods from the last to the first and waits for each, but
# does not look ahead. So it would stop $serving while $blocker is down.
survey() {
    local urls url down=''
    IFS=, read -ra urls <<<"$ETCD_JOIN"
    serving='' blocker=''
    for url in "${urls[@]:0:$1}"; do
        if ready "$url"; then serving=$url blocker=$down; else down=$url; fi
    done
}

# require_same_name: new names would mean new claims, whose empty volumes could found a cluster.
require_same_name() {
    local cluster=${ETCD_INITIAL_CLUSTER-} before
    # The ConfigMap with the release's name may belong to another alias of this chart.
    [ "${PLAIN_KVD_CHART-$CHART}" != "$CHART" ] || cluster=${PLAIN_ETCD_INITIAL_CLUSTER-$cluster}
    before=${KVD_FULLNAME-${cluster%%-0=*}}
    [[ -n $before && $before != "$RELEASE" ]] || return 0
    echo "refused: the cluster has the name $before, and as $RELEASE it would get empty volumes." \
        "Set fullnameOverride=$before" >&2
    exit 1
}

# unserved URL...: prints the first peer URL that a pod with the new values would not serve.
unserved() {
    local url listeners listener
    IFS=, read -ra listeners <<<"$PEER_LISTENERS"
    for url in "$@"; do
        for listener in "${listeners[@]}"; do
            [[ ${#former[@]} = 1 || ! $listener =~ ://(127\.|localhost:|\[::1]) ]] || continue
            [[ $url != ${listener%%://*}://*"-peers.$NAMESPACE.svc.$CLUSTER_DOMAIN:${listener##*:}" ]] \
                || continue 2
        done
        echo "$url"
        return
    done
}

# require_peer_urls: a restarted pod must serve the peer URL that the cluster has stored for it.
# Only a member knows that URL, because the former values may be the wrong ones.
require_peer_urls() {
    local scheme=${ETCD_JOIN%%://*} url host listeners urls=() members
    local ETCD_JOIN='' # the new names may not exist
    for url in "${former[@]}"; do
        host=${url#*://}
        ETCD_JOIN+=${ETCD_JOIN:+,}$scheme://${host%:*}:2379
    done
    IFS=, read -ra listeners <<<"$KVD_PEER_LISTENERS"
    for url in "${listeners[@]}"; do urls+=("${url%%://*}://${host%:*}:${url##*:}"); done
    [[ -n $(unserved "${urls[@]}") ]] || return 0
    if members=$(ask member list --consistency s); then
        mapfile -t urls < <(grep -oE "[a-z]+://$RELEASE(-replica)?-[0-9]+\.[^, ]+" <<<"$members" \
            | grep -v ':2379$')
    else
        survey "${#former[@]}"
        [ -n "$serving" ] || { echo "no voter is ready, so the peer URLs may change"; return 0; }
    fi
    url=$(unserved "${urls[@]}")
    [ -z "$url" ] || {
        echo "refused: the peers use $url, which the members would no longer serve. Keep" \
            "tls.peerSecret, clusterDomain and --listen-peer-urls, or see \"Add peer TLS\" in" \
            "docs/kubernetes.md" >&2
        exit 1
    }
}

# prepare MEMBERS REPLICAS RESTORES OVERRIDES BLIND: runs before a change, so the variables have the
# former sizes. A change that takes no pod away needs no quorum, because it may be meant to mend it.
# The last three are for `holds`; BLIND is a permission that was rendered without the cluster.
prepare() {
    local former serving blocker
    IFS=, read -ra former <<<"${ETCD_INITIAL_CLUSTER-}"
    require_same_name
    [ "${#former[@]}" != 0 ] || return 0
    [ -n "${KVD_PEER_LISTENERS-}" ] || {
        echo "refused: upgrade this cluster to the chart of kvd 0.10.0 first" >&2
        exit 1
    }
    require_peer_urls
    survey "${#former[@]}"
    # An election makes all voters unready for a moment.
    if [ -z "$serving" ] || [ -n "$blocker" ]; then sleep 5 && survey "${#former[@]}"; fi
    if [ -n "$blocker" ] && ! holds "$4"; then
        echo "refused: $blocker is not ready, so a restart of $serving could cost the quorum." \
            "Mend that voter first, or upgrade with allowUnreadyVoters=true" >&2
        exit 1
    elif [ -z "$serving" ]; then
        advise
        ! holds "$3" || return 0 # the restored cluster has none of the former members
    fi
    ! holds "$4" || echo "allowUnreadyVoters is set: the voters need not be ready"
    # Further pods would found a second cluster.
    if holds "$5" && [ "${#former[@]}" != "$1" ]; then
        echo "refused: these values would let empty volumes start a second cluster." \
            "Set clusterState=existing, and clear backup.restore or snapshot.file" >&2
        exit 1
    fi
    [ "${#former[@]}" -le "$1" ] || remove_surplus "$RELEASE" "$1" require_ready
    [ "${KVD_REPLICAS-0}" -le "$2" ] || remove_surplus "$RELEASE-replica" "$2" true
}

"$@"
