package kv.bench.contest;

import java.util.OptionalDouble;

/// All measurements, in the order of the table. The target is the intended ratio to etcd 3.7; `-`
/// if there is none.
public enum Measure {
    PODS_HIGHEST_RATE("pods, highest rate: writes per second", "", "3"),
    PODS_HIGHEST_CPU("pods, highest rate: CPU for a write", "ms", "0.3"),
    PODS_HIGHEST_WRITTEN("pods, highest rate: bytes to disk for a write", "KB", "0.5"),
    PODS_HIGHEST_RSS("pods, highest rate: largest RSS", "MB", "-"),
    PODS_HIGHEST_DISK("pods, highest rate: largest directory", "MB", "-"),
    PODS_FIXED_RATE("pods, fixed rate: writes per second", "", "-"),
    PODS_FIXED_CPU("pods, fixed rate: CPU for a write", "ms", "0.7"),
    PODS_FIXED_P99("pods, fixed rate: p99 of a write", "ms", "0.25"),
    PODS_FIXED_WRITTEN("pods, fixed rate: bytes to disk for a write", "KB", "0.5"),
    PODS_LIST_CPU("list of all pods: CPU", "s", "1"),
    PODS_LIST_TIME("list of all pods: time", "s", "0.8"),
    PODS_RESTART("a follower serves again after kill -9", "s", "0.6"),
    PODS_REPLACE("a replaced member serves", "s", "0.6"),
    PODS_REPLACE_P99("  p99 of a write meanwhile", "ms", "-"),
    PODS_COLD("a replaced member serves, with a cold leader", "s", "0.8"),
    PODS_COLD_P99("  p99 of a write meanwhile", "ms", "-"),
    PODS_RSS("resident memory of the largest member", "MB", "0.4"),
    PODS_DISK("disk space of the largest member", "MB", "0.45"),
    PODS_FILL_ELECTIONS("elections: filling and warm-up", "", "none"),
    PODS_HIGHEST_ELECTIONS("elections: highest rate and list", "", "none"),
    PODS_FIXED_ELECTIONS("elections: fixed rate", "", "none"),
    PODS_RESTART_ELECTIONS("elections: restart of a follower", "", "none"),
    PODS_REPLACE_ELECTIONS("elections: replacement of a follower", "", "none"),
    PODS_COLD_ELECTIONS("elections: replacement with a cold leader", "", "none"),
    COLD_FILES_TIME("reading the engine's files: cold", "s", "-"),
    COLD_FILES_READS("  reads from the disk", "", "-"),
    COLD_FILES_BYTES("  bytes from the disk", "MB", "-"),
    COLD_FILES_WARM("  warm", "s", "-"),
    COLD_VERIFY_TIME("kvd verify: cold", "s", "-"),
    COLD_VERIFY_READS("  reads from the disk", "", "-"),
    COLD_VERIFY_BYTES("  bytes from the disk", "MB", "-"),
    COLD_VERIFY_WARM("  warm", "s", "-"),
    COLD_START_TIME("start without the saved index: cold", "s", "-"),
    COLD_START_READS("  reads from the disk", "", "-"),
    COLD_START_BYTES("  bytes from the disk", "MB", "-"),
    COLD_START_WARM("  warm", "s", "-"),
    COLD_SNAPSHOT_TIME("snapshot save: cold", "s", "-"),
    COLD_SNAPSHOT_READS("  reads from the disk", "", "-"),
    COLD_SNAPSHOT_BYTES("  bytes from the disk", "MB", "-"),
    COLD_SNAPSHOT_WARM("  warm", "s", "-"),
    COLD_HASH_TIME("HashKV: cold", "s", "-"),
    COLD_HASH_READS("  reads from the disk", "", "-"),
    COLD_HASH_BYTES("  bytes from the disk", "MB", "-"),
    COLD_HASH_WARM("  warm", "s", "-"),
    COLD_LIST_TIME("list of all keys with values: cold", "s", "-"),
    COLD_LIST_READS("  reads from the disk", "", "-"),
    COLD_LIST_BYTES("  bytes from the disk", "MB", "-"),
    COLD_LIST_WARM("  warm", "s", "-"),
    COLD_WATCH_TIME("a watcher catches up: cold", "s", "-"),
    COLD_WATCH_READS("  reads from the disk", "", "-"),
    COLD_WATCH_BYTES("  bytes from the disk", "MB", "-"),
    COLD_WATCH_WARM("  warm", "s", "-"),
    COLD_GETS_TIME("2,000 gets of random keys: cold", "s", "-"),
    COLD_GETS_READS("  reads from the disk", "", "-"),
    COLD_GETS_BYTES("  bytes from the disk for a get", "KB", "-"),
    COLD_GETS_WARM("  warm", "s", "-"),
    COLD_DEFRAG_TIME("defragmentation: cold", "s", "-"),
    COLD_DEFRAG_READS("  reads from the disk", "", "-"),
    COLD_DEFRAG_BYTES("  bytes from the disk", "MB", "-"),
    COLD_DEFRAG_WARM("  warm", "s", "-"),
    SMALL_CPU("CPU for a write: small store", "ms", "-"),
    GROWN_CPU("  large store", "ms", "-"),
    GROWTH_CPU("  large : small", "times", "1.25 times"),
    SMALL_READ("bytes read for a write: small store", "KB", "-"),
    GROWN_READ("  large store", "KB", "-"),
    GROWTH_READ("  large : small", "times", "1.25 times"),
    SMALL_DISK_READ("bytes from disk for a write: small store", "KB", "-"),
    GROWN_DISK_READ("  large store", "KB", "-"),
    GROWTH_DISK_READ("  large : small", "times", "-"),
    SMALL_WRITTEN("bytes to disk for a write: small store", "KB", "-"),
    GROWN_WRITTEN("  large store", "KB", "-"),
    GROWTH_WRITTEN("  large : small", "times", "1.25 times"),
    SMALL_P99("p99 of a write: small store", "ms", "-"),
    GROWN_P99("  large store", "ms", "-"),
    GROWTH_P99("  large : small", "times", "1.25 times"),
    API_CPU("kube-apiserver, second minute: CPU for a write", "ms", "0.6"),
    API_LATE_CPU("kube-apiserver, from the sixth minute: CPU", "ms", "0.35"),
    API_P99("kube-apiserver, second minute: p99 of a write", "ms", "1"),
    API_LATE_P99("kube-apiserver, from the sixth minute: p99", "ms", "-"),
    API_RSS("kube-apiserver, second minute: largest RSS", "MB", "1.5"),
    API_LATE_RSS("kube-apiserver, at the end: largest RSS", "MB", "1.5"),
    FIRST_WRITE("start of three members until the first write", "s", "1.5"),
    FIRST_WRITE_CPU("  CPU of a member until then", "s", "12"),
    FIRST_RENEWALS_CPU("  then renewals by 50 clients: CPU", "µs", "0.8"),
    FRESH_P99("300 puts a second, first half minute: p99", "ms", "4"),
    FRESH_CPU("  CPU for a put", "µs", "-"),
    FRESH_LATE_CPU("  in the second minute: CPU for a put", "µs", "0.7"),
    FRESH_RSS("  at the end: largest RSS", "MB", "-"),
    ROLLING_GAP("rolling restart: longest gap in writes", "ms", "1"),
    ROLLING_SLOWEST("rolling restart: slowest write", "ms", "-"),
    ROLLING_FAILED("rolling restart: failed calls", "", "-"),
    FAILOVER_GAP("leader killed: time without a write, median", "ms", "150 ms"),
    FAILOVER_LONGEST("  the longest of these times", "ms", "500 ms"),
    FAILOVER_SLOWEST("  slowest write, failed or not, median", "ms", "300 ms"),
    FAILOVER_FAILED("  failed writes at the other members, mean", "", "none"),
    API_FAILOVER_GAP("the same under kube-apiserver: median", "ms", "-"),
    API_FAILOVER_LONGEST("  the longest time without a write", "ms", "-"),
    API_FAILOVER_SLOWEST("  its slowest acknowledged write, median", "ms", "-"),
    API_FAILOVER_FAILED("  failed calls at any member, mean", "", "-"),
    SILENT_GAP("leader silent: time without a write, median", "ms", "-"),
    SILENT_LONGEST("  the longest of these times", "ms", "-"),
    SILENT_SLOWEST("  slowest write, failed or not, median", "ms", "-"),
    SILENT_FAILED("  failed writes at the other members, mean", "", "none"),
    SILENT_SLOWEST_RENEWAL("  slowest renewal, failed or not, median", "ms", "-"),
    SILENT_FAILED_RENEWALS("  failed renewals, mean", "", "none"),
    RENEWAL_CPU("lease renewal: CPU", "µs", "0.4"),
    EARLY_PUT_CPU("put, 100 clients, soon after the start: CPU", "µs", "0.5"),
    WARM_PUT_CPU("put, 100 clients, warm: CPU", "µs", "0.3"),
    WARM_GET_CPU("get, 100 clients, warm: CPU", "µs", "-"),
    SERIALIZABLE_CPU("serializable get, 100 clients, warm: CPU", "µs", "-"),
    RANGE_CPU("range of 100 keys, 100 clients, warm: CPU", "µs", "-"),
    TXN_CPU("txn, 100 clients, warm: CPU", "µs", "-"),
    LIGHT_PUT_CPU("put at a light, fixed rate: CPU", "µs", "0.6"),
    LIGHT_PUT_P99("put at a light, fixed rate: p99", "ms", "0.6"),
    LONE_PUT_TIME("put, one client: mean time", "ms", "0.8"),
    IDLE_CPU("three idle members: CPU in a second", "ms", "1"),
    EMPTY_RSS("an empty member: RSS", "MB", "4"),
    LARGE_PUT_CPU("put of 1 MB: CPU", "ms", "0.8"),
    LARGE_LIST_CPU("list of 20,000 values of 8 KB: CPU", "ms", "0.8"),
    EVENT_GAP("watch beside large ranges: longest gap", "ms", "1"),
    CONNECTION_CPU("new TLS connection: CPU", "ms", "1"),
    CONNECTION_RSS("idle TLS connection with one watch: RSS", "KB", "-"),
    CRASH_RESTART("restart after kill -9 with many keys", "s", "0.15"),
    SHELL_GET("kvsh get against etcdctl get: time", "ms", "12"),
    SHELL_TLS_GET("kvsh get against etcdctl get, with TLS: time", "ms", "12"),
    SOAK_RSS("soak, last quarter: largest RSS", "MB", "-"),
    SOAK_DISK("soak, last quarter: largest directory", "MB", "-"),
    SOAK_FILES("soak, last quarter: most open files", "", "-"),
    KEYS_LOAD_CPU("many keys: CPU per loaded key", "µs", "-"),
    KEYS_RSS("  RSS, idle", "MB", "0.35"),
    KEYS_STOP("  stop", "s", "-"),
    KEYS_RESTART("  restart until healthy", "s", "0.2"),
    KEYS_RESTART_KILLED("  restart after kill -9", "s", "-"),
    DOUBLED_PAUSE("twice as many keys: longest pause", "ms", "50 ms"),
    DOUBLED_PUT_P99("  put at a fixed rate: p99", "ms", "-"),
    DOUBLED_PUT_LONGEST("  slowest put", "ms", "-"),
    LOADED_LEADER_CHANGES("loading them into 3 members: leader changes", "", "0"),
    LOADED_CLUSTER_PAUSE("  longest pause of a member", "ms", "-"),
    MILLION_PUT_CPU("a million keys, put: CPU", "µs", "-"),
    MILLION_GET_CPU("  get of any key: CPU", "µs", "0.5"),
    LEASES_RSS("many leases with a key each: leader's RSS", "MB", "0.5"),
    LEASES_LEAD("  leader transfer until first renewal", "s", "0.5"),
    LEASES_RESTART("  restart of a member until healthy", "s", "0.5"),
    WATCHERS_RSS("many watchers of different ranges: RSS", "MB", "-"),
    WATCHERS_PAUSE("  longest pause", "ms", "-"),
    DATA_DISK("large values, half of them history: disk", "MB", "-"),
    DATA_RSS("  RSS, idle", "MB", "-"),
    DATA_RESTART("  restart until healthy", "s", "-"),
    DATA_RESTART_KILLED("  restart after kill -9", "s", "-"),
    DATA_PUT_P99("  put at a fixed rate: p99", "ms", "-"),
    DATA_COMPACTION("  compaction of the history", "s", "-"),
    DATA_COMPACTION_PUT_P99("  put during the compaction: p99", "ms", "-"),
    SECURE_PUT_CPU("put with TLS and a user: CPU", "µs", "0.4"),
    SECURE_GET_CPU("get with TLS and a user: CPU", "µs", "0.4"),
    HANDSHAKE_RATE("new TLS connections per second", "", "1"),
    HANDSHAKE_CPU("  CPU per connection", "µs", "-"),
    LOGIN_RATE("logins per second", "", "1"),
    LOGIN_CPU("  CPU per login", "µs", "-"),
    LIST_PEAK("five clients list all keys: peak RSS", "MB", "-"),
    LIST_TIME("  time until all have the response", "s", "-"),
    QUIET_PUT_P99("put on a quiet server: p99", "ms", "-"),
    FLOOD_PUT_P99("put beside a flood: p99", "ms", "0.33"),
    FLOOD_PUT_RATIO("  as a multiple of the quiet value", "", "-"),
    QUIET_GET_P99("get on a quiet server: p99", "ms", "-"),
    FLOOD_GET_P99("get beside a flood: p99", "ms", "0.33"),
    FLOOD_GET_RATIO("  as a multiple of the quiet value", "", "-"),
    FLOOD_LEASES_LOST("leases lost during the flood", "", "none"),
    FLOOD_READ("the flood: ranges", "MB/s", "-"),
    FLOOD_WRITTEN("  puts", "MB/s", "-"),
    FLOOD_REFUSED("  failed requests", "", "none");

    private final String title;
    private final String unit;
    private final String target;

    Measure(String title, String unit, String target) {
        this.title = title;
        this.unit = unit;
        this.target = target;
    }

    public String title() {
        return title;
    }

    public String unit() {
        return unit;
    }

    public String target() {
        return target;
    }

    /// The target, if it is a ratio.
    OptionalDouble targetRatio() {
        return target.matches("[0-9.]+") && Double.parseDouble(target) > 0
                ? OptionalDouble.of(Double.parseDouble(target)) : OptionalDouble.empty();
    }

    /// Whether more is better.
    boolean isRate() {
        return name().endsWith("_RATE");
    }
}
