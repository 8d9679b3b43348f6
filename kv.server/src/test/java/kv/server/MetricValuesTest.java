package kv.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import kv.testing.FreePorts;
import kv.testing.HostFeature;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Reads the metrics of a leader after some requests of each kind. They go through the JSON
/// gateway, whose calls count as calls of gRPC. The requests of the warm-up must not count.
class MetricValuesTest {

    private static String page;

    @BeforeAll
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    static void run(@TempDir Path directory) throws IOException {
        Map<String, String> urls = Map.of("a", FreePorts.freeUrl(), "b", FreePorts.freeUrl());
        try (TestServer a = member(directory, "a", urls);
                TestServer b = member(directory, "b", urls)) {
            boolean first = a.ask("/v3/maintenance/status", "{}")
                    .matches("(?s).*'member_id':('\\d+').*'leader':\\1.*");
            TestServer leader = first ? a : b;
            awaitClusterVersion(leader);
            try (Socket watch = TestServer.send(
                    leader.url(), "/v3/watch", "{'create_request':{'key':'YQ=='}}")) {
                write(leader, TestServer.lines(watch));
                maintain(leader);
                page = leader.ask("/metrics", "");
            }
        }
    }

    private static TestServer member(Path directory, String name, Map<String, String> urls) {
        return TestServer.start(directory.resolve(name), "--name=" + name,
                "--listen-peer-urls=" + urls.get(name),
                "--initial-advertise-peer-urls=" + urls.get(name),
                "--initial-cluster=a=" + urls.get("a") + ",b=" + urls.get("b"),
                "--metrics=extensive", "--quota-backend-bytes=123456789",
                "--feature-gates=InitialCorruptCheck=true");
    }

    /// Waits for the cluster version, which the leader proposes once it knows all members'
    /// versions.
    private static void awaitClusterVersion(TestServer leader) throws IOException {
        while (!leader.ask("/metrics", "").contains("cluster_version='3.7'")) {
            new CompletableFuture<Void>().completeOnTimeout(null, 50, TimeUnit.MILLISECONDS).join();
        }
    }

    private static void write(TestServer leader, BufferedReader watch) throws IOException {
        for (String key : List.of("YQ==", "YQ==", "Yg==")) {
            // Each event then has a response of its own.
            watch.lines().filter(line -> line.contains("result")).findFirst().orElseThrow();
            leader.ask("/v3/kv/put", "{'key':'" + key + "','value':'dg=='}");
        }
        leader.ask("/v3/kv/put", "{}");
        leader.ask("/v3/kv/range", "{'key':'YQ=='}");
        leader.ask("/v3/lease/grant", "{'ID':1,'TTL':60}");
        leader.ask("/v3/lease/grant", "{'ID':2,'TTL':70}");
        leader.ask("/v3/lease/keepalive", "{'ID':1}");
        leader.ask("/v3/lease/revoke", "{'ID':1}");
        leader.ask("/v3/auth/role/add", "{'name':'r'}");
        leader.ask("/v3/kv/compaction", "{'revision':4,'physical':true}");
    }

    private static void maintain(TestServer leader) throws IOException {
        for (String call : List.of("defragment", "snapshot", "hash", "hashkv")) {
            leader.ask("/v3/maintenance/" + call, "{}");
        }
        for (String path : List.of("/health", "/readyz", "/metrics")) {
            leader.ask(path, "");
        }
        String id = leader.ask("/v3/maintenance/status", "{}")
                .replaceAll("(?s).*'member_id':('\\d+').*", "$1");
        leader.ask("/v3/maintenance/alarm",
                "{'action':'ACTIVATE','alarm':'NOSPACE','memberID':" + id + "}");
        leader.ask("/health", "");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            etcd_cluster_version 3.7                             | 1
            etcd_debugging_auth_revision                         | 2
            etcd_debugging_lease_granted_total                   | 2
            etcd_debugging_lease_renewed_total                   | 1
            etcd_debugging_lease_revoked_total                   | 1
            etcd_debugging_lease_ttl_total_sum                   | 130
            etcd_debugging_mvcc_compact_revision                 | 4
            etcd_debugging_mvcc_current_revision                 | 4
            etcd_debugging_mvcc_db_compaction_keys_total         | 1
            etcd_debugging_mvcc_events_total                     | 2
            etcd_debugging_mvcc_keys_total                       | 2
            etcd_debugging_mvcc_total_put_size_in_bytes          | 6
            etcd_debugging_mvcc_watch_stream_total               | 1
            etcd_debugging_mvcc_watcher_total                    | 1
            etcd_debugging_server_alarms NOSPACE                 | 1
            etcd_disk_backend_defrag_duration_seconds_count      | 1
            etcd_disk_backend_snapshot_duration_seconds_count    | 1
            etcd_mvcc_hash_duration_seconds_count                | 1
            etcd_mvcc_hash_rev_duration_seconds_count            | 1
            etcd_mvcc_put_total                                  | 3
            etcd_network_active_peers                            | 1
            etcd_network_known_peers                             | 2
            etcd_server_feature_enabled 'InitialCorruptCheck'    | 1
            etcd_server_has_leader                               | 1
            etcd_server_health_failures                          | 1
            etcd_server_health_success                           | 1
            etcd_server_healthcheck 'readyz'                     | 4
            etcd_server_id                                       | 1
            etcd_server_is_leader                                | 1
            etcd_server_quota_backend_bytes                      | 123456789
            etcd_server_version 3.7                              | 1
            grpc_server_handled_total 'Put' 'OK'                 | 3
            grpc_server_handled_total 'Put' 'InvalidArgument'    | 1
            grpc_server_handled_total 'LeaseKeepAlive' 'OK'      | 1
            grpc_server_handled_total 'Watch'                    | 0
            grpc_server_handling_seconds_count 'Put'             | 4
            grpc_server_msg_received_total 'Put'                 | 4
            grpc_server_msg_received_total 'Watch'               | 1
            grpc_server_msg_sent_total 'Put'                     | 3
            grpc_server_msg_sent_total 'Watch'                   | 3
            grpc_server_started_total 'Put'                      | 4
            grpc_server_started_total 'Watch'                    | 1
            """)
    void isExact(String series, double value) {
        assertEquals(value, TestServer.metricSum(page, series));
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "etcd_debugging_mvcc_db_compaction_last",
        "etcd_debugging_mvcc_db_compaction_pause_duration_milliseconds_count",
        "etcd_debugging_mvcc_db_compaction_total_duration_milliseconds_count",
        "etcd_debugging_mvcc_index_compaction_pause_duration_milliseconds_count",
        "etcd_disk_backend_commit_duration_seconds_count",
        "etcd_disk_wal_fsync_duration_seconds_count",
        "etcd_disk_wal_write_bytes_total",
        "etcd_disk_wal_write_duration_seconds_count",
        "etcd_mvcc_db_total_size_in_bytes",
        "etcd_mvcc_db_total_size_in_use_in_bytes",
        "etcd_network_client_grpc_received_bytes_total",
        "etcd_network_client_grpc_sent_bytes_total",
        "etcd_network_peer_received_bytes_total",
        "etcd_network_peer_sent_bytes_total",
        "etcd_server_client_requests_total",
        "etcd_server_healthcheck",
        "etcd_server_healthchecks_total",
        "etcd_server_leader_changes_seen_total",
        "etcd_server_proposals_applied_total",
        "etcd_server_proposals_committed_total",
        "etcd_server_range_duration_seconds_count",
        "os_fd_limit",
        "os_fd_used",
        "process_cpu_seconds_total",
        "process_max_fds",
        "process_open_fds",
        "process_resident_memory_bytes",
        "process_start_time_seconds",
        "process_virtual_memory_bytes",
        "promhttp_metric_handler_requests_in_flight",
        "promhttp_metric_handler_requests_total"})
    void hasGrown(String series) {
        if (series.endsWith("_memory_bytes")) {
            HostFeature.PROC.ifMissing(Assumptions::abort);
        }
        assertTrue(TestServer.metricSum(page, series) > 0);
    }
}
