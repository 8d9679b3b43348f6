#!/bin/sh
# Creates the AOT caches of the launchers, in a temporary directory and on free ports.
# Arguments: the image, the folder with the certificates of Certify.java, and one of:
#
# full     Loaded classes and JIT profiles. Three members serve shells that make the calls of
#          Kubernetes. The cache comes from the first member, which is the leader for one half of
#          the load and a follower for the other, and at last outlives a leader that is killed.
#          Most connections have TLS with client certificates; those to the third member and to one
#          port of the first have none.
# trial    The same steps with a small load and without profiles, for CI.
# classes  Only the classes of one member, for tests: their servers do not use the C2 compiler.
#
# Exits with 3 if a cache is missing or the load had errors. The image then still works, but starts
# more slowly.
#
# No member has a console, because every class in the cache is loaded at every start.
#
# The full load must make all important methods hot enough for the C2 compiler: a method that ran in
# the training without becoming hot gets its profile later than one that never ran. Lower thresholds
# than in production make a load of some seconds sufficient.
set -u
image=$1 keys=$2 training=$3
# shellcheck source=servers.sh
. "$(dirname "$0")/servers.sh"
c1=-XX:TieredStopAtLevel=1
# The container's build and bench/run refuse an image with this file.
notice=$image/lib/for-tests.txt
case $training in
    full)
        writes=150
        compiler="-XX:Tier4InvocationThreshold=500 -XX:Tier4MinInvocationThreshold=60
            -XX:Tier4CompileThreshold=1500"
        rm -f "$notice"
        ;;
    trial | classes)
        writes=10 compiler=$c1
        echo "This image is for tests and has no JIT profiles. Run ./mvnw -DskipTests package." \
            >"$notice"
        ;;
    *) echo "the training is full, trial or classes, not $training" >&2 && exit 2 ;;
esac
rm -f "$image"/lib/*.aot
work=$(mktemp -d) || exit 1
members=
trap 'for pid in $members; do kill "$pid" 2>/dev/null; done; wait; rm -rf "$work"' EXIT
trap 'exit 143' HUP INT TERM

give_up() {
    echo "the training is incomplete: $1" >&2
    tail -n 5 "$work"/*.log >&2
    exit 3
}

page() {
    if command -v curl >/dev/null 2>&1; then
        curl -s -m 10 -o /dev/null "$1"
    elif command -v wget >/dev/null 2>&1; then
        wget -q -T 10 -O /dev/null "$1"
    fi
}

# is_free PORT: whether no process listens on the port.
is_free() {
    ! grep -qi ":$(printf '%04X' "$1") " /proc/net/tcp /proc/net/tcp6 2>/dev/null
}

# The peer ports, and the two client ports and the metrics port of the first member.
port=$((20000 + $$ % 10000))
peers=
until [ "$(echo "$peers" | wc -w)" -eq 6 ]; do
    is_free "$port" && peers="$peers $port"
    port=$((port + 1))
done

# member NAME PEER-URL JAVA-OPTION FLAG...: starts a member. timeout forwards signals to it, and
# ends it if it hangs. The file NAME.pid serves the signals that timeout cannot forward.
member() {
    name=$1 peer=$2 option=$3
    shift 3
    # shellcheck disable=SC2016
    KVD_JVM_OPTS=$option timeout 600 sh -c 'echo $$ >"$0" && exec "$@"' "$work/$name.pid" \
        "$image/bin/kvd" --name "$name" --data-dir "$work/$name" \
        --log-format json --listen-client-urls http://127.0.0.1:0 \
        --advertise-client-urls http://127.0.0.1:0 \
        --peer-cert-file "$keys/own.pem" --peer-key-file "$keys/own.key" \
        --peer-trusted-ca-file "$keys/ca.pem" \
        --listen-peer-urls "$peer" --initial-advertise-peer-urls "$peer" \
        --initial-cluster "$cluster" "$@" >"$work/$name.out" 2>"$work/$name.log" &
    members="$members $!"
}

await() {
    await_ready "$work/$1.log" "$2" || give_up "member $1 does not start"
}

# shellcheck disable=SC2086
set -- $peers
url1=https://127.0.0.1:$1 url2=https://127.0.0.1:$2 url3=http://127.0.0.1:$3
secure=https://127.0.0.1:$4 client=http://127.0.0.1:$5 metrics=http://127.0.0.1:$6
cluster=m1=$url1
[ "$training" = classes ] || cluster=$cluster,m2=$url2,m3=$url3
member m1 "$url1" "-XX:AOTCacheOutput=$work/kvd.aot $compiler" \
    --listen-client-urls "$client,$secure" --cert-file "$keys/own.pem" --key-file "$keys/own.key" \
    --trusted-ca-file "$keys/ca.pem" --client-cert-auth --listen-metrics-urls "$metrics"
first=$!
if [ "$training" != classes ]; then
    # The other two use only the C1 compiler, to leave more CPU time to the first.
    member m2 "$url2" "$c1"
    member m3 "$url3" "$c1"
    # shellcheck disable=SC2086
    set -- $members
    await m2 "$2"
    await m3 "$3"
    second=http://$(address "$work/m2.log" 'serving client traffic')
    third=http://$(address "$work/m3.log" 'serving client traffic')
    if [ "$second" = http:// ] || [ "$third" = http:// ]; then
        give_up "the logs contain no listen addresses"
    fi
fi
await m1 "$first"

# keep NAME: puts a finished cache into the image.
keep() {
    [ -s "$work/$1.aot" ] || give_up "$1 has written no cache"
    cp "$work/$1.aot" "$image/lib/$1.aot"
}

# The shells use them with https endpoints.
export ETCDCTL_CACERT="$keys/ca.pem" ETCDCTL_CERT="$keys/own.pem" ETCDCTL_KEY="$keys/own.key"

# The shell's cache has no profiles, so each command is needed only once.
commands() {
    printf 'lease grant 900\nput key1 value1\nput key2 value2\nget key1\n'
    printf 'get key --prefix --limit 50\nget key1 -w json\nget key1 -w fields\n'
    printf 'txn\nvalue("key1") = "value1"\n\nput t 1\nget t\ndel key2\n\nget t\n\n'
    printf 'member list\nmember list -w table\nendpoint status -w table\nendpoint health\n'
    printf 'status\nlog key1\nget key1 --endpoints %s\n' "$client"
    printf 'endpoint hashkv\nlease list\ncompaction 2 --yes\ndefrag --yes\nhelp\nexit\n'
}
commands | KVSH_JVM_OPTS="-XX:AOTCacheOutput=$work/kvsh.aot -Dkvsh.terminal=true" \
    HOME="$work" timeout 120 "$image/bin/kvsh" --endpoints "$secure" --command-timeout 60s \
    >"$work/shell.out" 2>&1
# The shells below already use it.
keep kvsh

lease=$(sed -n 's/.*lease \([0-9a-f][0-9a-f]*\) granted.*/\1/p' "$work/shell.out" | head -n 1)

# calls PREFIX: objects of up to 16 KB that are created and replaced by comparing revisions, events
# with a lease, renewals, reads and pages of lists.
calls() {
    awk -v n="$writes" -v prefix="$1" -v lease="$lease" 'BEGIN {
        text = sprintf("%0512d", 0)
        for (i = 0; i < 5; i++) text = text text
        for (i = 0; i < n; i++) {
            key = prefix i
            value = substr(text, 1, i % 4 ? 400 : 100 * (i % 160) + 100)
            printf "txn\nmod(\"%s\") = \"0\"\n\nput %s %s\n\nget %s\n\n", key, key, value, key
            printf "txn\nmod(\"%s\") > \"%d\"\n\nput %s %s%s\n\nget %s\n\n", key, \
                i % 9 ? 0 : 1000000, key, value, i % 5 ? "" : " --lease " lease, key
            printf "get %s%s\n", key, i % 3 ? "" : " --consistency s"
            if (i % 3 == 0) printf "put %s %0100d\n", key, i
            for (j = 0; j < 3; j++) printf "lease keep-alive --once %s\n", lease
            if (i % 10 == 0) printf "lease grant 100\nget load --prefix --limit 20\ndel %s\n", key
        }
        print "exit"
    }'
}

# load PREFIX ENDPOINT...: runs one shell for each endpoint in parallel, and one that watches.
load() {
    prefix=$1
    shift
    HOME="$work" timeout 180 "$image/bin/kvsh" --endpoints "$secure" \
        watch --prefix --prev-kv load >/dev/null 2>&1 &
    watcher=$!
    shells=
    for endpoint in "$@"; do
        prefix=$prefix/
        calls "$prefix" | HOME="$work" timeout 180 "$image/bin/kvsh" --endpoints "$endpoint" \
            --keep-going >/dev/null 2>>"$work/load.log" &
        shells="$shells $!"
    done
    for shell in $shells; do
        wait "$shell" || echo "a shell has ended with the code $?" >>"$work/load.log"
    done
    kill "$watcher" 2>/dev/null
    wait "$watcher" 2>/dev/null
}

# lead NAME: makes a member the leader. kvsh finds the present one among the endpoints.
lead() {
    id=$(HOME="$work" "$image/bin/kvsh" --endpoints "$client" member list -w simple \
        | sed -n "s/^\([0-9a-f]*\), started, $1,.*/\1/p")
    HOME="$work" "$image/bin/kvsh" --endpoints "$client,$second,$third" move-leader "$id" \
        >/dev/null 2>&1
}

# Kills the second member while it leads. Otherwise a member would load the code of a failover while
# its clients wait. The pause of the third member makes the first one campaign.
crash() {
    kill -STOP "$(cat "$work/m3.pid")"
    kill -KILL "$(cat "$work/m2.pid")"
    sleep 0.3
    kill -CONT "$(cat "$work/m3.pid")"
    HOME="$work" "$image/bin/kvsh" --endpoints "$client" --command-timeout 60s get key1 \
        >/dev/null 2>>"$work/load.log"
}
if [ "$training" != classes ]; then
    lead m1
    load load1 "$secure" "$second"
    lead m2
    load load2 "$secure" "$client" "$third"
    crash 2>/dev/null # the shell would report the kill
else
    load load1 "$client"
fi
for path in health version metrics; do
    page "$client/$path"
done
page "$metrics/health"

kill "$first"
wait "$first"
members=${members#" $first"}
keep kvd
ls -l "$image"/lib/*.aot
# A load that fails leaves a cache without profiles.
[ ! -s "$work/load.log" ] || give_up "the load had errors"
