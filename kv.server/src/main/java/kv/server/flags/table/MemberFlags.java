package kv.server.flags.table;

import static kv.server.flags.table.Flag.served;
import static kv.server.flags.table.Flag.withoutEffect;
import static kv.server.flags.table.FlagType.BOOL;
import static kv.server.flags.table.FlagType.DURATION;
import static kv.server.flags.table.FlagType.INT;
import static kv.server.flags.table.FlagType.TEXT;
import static kv.server.flags.table.FlagType.UINT;
import static kv.server.flags.table.FlagType.UINT32;
import static kv.server.flags.table.FlagType.URLS;

import java.util.List;

/// The flags of the member itself: its files, addresses, timing and limits.
final class MemberFlags {

    static final List<Flag> ALL = List.of(
            served("name", TEXT, "default", "Human-readable name of this member."),
            served("data-dir", TEXT, "", "Data directory; ${name}.etcd if empty."),
            served("wal-dir", TEXT, "", "Separate directory for the log; in data-dir if empty."),
            served("snapshot-count", UINT, "10000",
                    "Applied entries that trigger a snapshot and truncate the log."),
            served("snapshot-catchup-entries", UINT, "5000",
                    "Log entries before a snapshot kept for slow followers."),
            served("heartbeat-interval", UINT, "100", "Interval of heartbeats, in milliseconds."),
            served("election-timeout", UINT, "1000",
                    "Milliseconds without a heartbeat that trigger an election."),
            served("initial-election-tick-advance", BOOL, "true",
                    "Shorten the first election timeout after a start."),
            served("listen-peer-urls", URLS, "http://localhost:2380",
                    "Listening addresses for other members."),
            served("listen-client-urls", URLS, "http://localhost:2379",
                    "Listening addresses for clients; port 0 for any free port."),
            served("listen-client-http-urls", URLS, "",
                    "Separate addresses for HTTP; listen-client-urls then serves only gRPC."),
            served("quota-backend-bytes", INT, "0",
                    "Database size at which writes are rejected, such as 8GiB; 0 for 2 GiB, "
                            + "negative for no limit."),
            served("backend-batch-interval", DURATION, "0s",
                    "Maximum time between two storage engine commits; 0s for 100ms."),
            served("backend-batch-limit", INT, "0",
                    "Operations that trigger an earlier storage engine commit; 0 for 10000."),
            withoutEffect("backend-bbolt-freelist-type", TEXT, "",
                    "Format of etcd's free list.",
                    "kvd's storage engines have no such list"),
            served("max-txn-ops", UINT, "128", "Maximum number of operations in a transaction."),
            served("max-request-bytes", UINT, "1572864",
                    "Maximum size of a client request, in bytes or with a unit, such as 4MiB."),
            served("max-concurrent-streams", UINT32, "4294967295",
                    "Maximum number of open streams on a client connection."),
            served("grpc-keepalive-min-time", DURATION, "5s",
                    "Minimum interval of client pings; more frequent pings close the connection."),
            served("grpc-keepalive-interval", DURATION, "2h0m0s",
                    "Idle time after which the server pings a client; 0s for never."),
            served("grpc-keepalive-timeout", DURATION, "20s",
                    "Timeout for the response before the connection is closed; 0s for none."),
            served("socket-reuse-port", BOOL, "false", "Share listening ports (SO_REUSEPORT)."),
            withoutEffect("socket-reuse-address", BOOL, "false",
                    "Bind addresses with connections in TIME_WAIT.", "this always works"),
            withoutEffect("raft-read-timeout", DURATION, "5s",
                    "Timeout for reads on peer connections.", "it is always 5s, etcd's minimum"),
            withoutEffect("raft-write-timeout", DURATION, "5s",
                    "Timeout for writes on peer connections.", "it is always 5s, etcd's minimum"),
            served("memory-mlock", BOOL, "false", "Keep the memory of the process out of swap."),
            served("bootstrap-defrag-threshold-megabytes", UINT, "0",
                    "Unused megabytes that trigger a defragmentation at the start; 0 for never."),
            served("max-learners", INT, "1",
                    "Maximum number of learners that can be added through this member."),
            withoutEffect("max-snapshots", UINT, "5", "Number of snapshot files that etcd keeps.",
                    "kvd writes no snapshot files"),
            withoutEffect("max-wals", UINT, "5", "Number of log files that etcd keeps.",
                    "log files are deleted as soon as no member needs them"));

    private MemberFlags() {
    }
}
