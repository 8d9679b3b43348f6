package kv.integration.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.Status;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.harness.ProcessMember;
import kv.harness.ReservedPorts;
import kv.integration.console.ConsoleClient;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Brings one member to its limits of connections, data, watchers, streams and requests at once.
/// The member must keep serving, and stay within its memory.
///
/// The idle clients connect before the data arrives, so the member must take their memory back.
/// They use mutual TLS, and the other clients use a second port without TLS.
@Tag("long")
class AllLimitsIT {

    /// Clearly more than fit beside a full store.
    private static final int IDLE_CLIENTS_PER_MEGABYTE = 3;
    private static final int CROWD_SIZE = 60;
    /// Watchers that never read their events.
    private static final int STALLED_WATCHER_COUNT = 20;
    /// Long keys fill the store quickly.
    private static final int MAX_KEY_BYTES = 16_000;
    private static final CallSpec LARGE_WATCH = CallSpec.of("etcdserverpb.Watch/Watch", "",
            _ -> WatchRequest.newBuilder().setCreateRequest(WatchCreateRequest.newBuilder()
                    .setKey(StoreFiller.text("large/")).setRangeEnd(StoreFiller.text("large0"))
                    .setPrevKv(true).setStartRevision(1)));
    private static final CallSpec LARGE_READ = CallSpec.of("etcdserverpb.KV/Range", "", client ->
            RangeRequest.newBuilder().setKey(StoreFiller.text("large/" + (CROWD_SIZE + client))));
    /// A full store refuses puts, so the large writes are deletions of one key with a padded range.
    private static final CallSpec LARGE_WRITE = CallSpec.of("etcdserverpb.KV/DeleteRange", "",
            client -> DeleteRangeRequest.newBuilder().setPrevKv(true)
                    .setKey(StoreFiller.text("large/" + client)).setRangeEnd(StoreFiller.text(
                            "large/" + client + " ".repeat(StoreFiller.MEGABYTE))));

    @TempDir
    private Path folder;
    private ProcessMember member;
    private URI metricsUrl;

    /// 256 MB run with the serial collector, and 1 GB with G1.
    @ParameterizedTest
    @CsvSource({"java, 256, 2, 2", "boringssl, 256, 2, 64", "java, 1024, 25, 64",
        "boringssl, 1024, 25, 2"})
    void aMemberSurvivesAllLimitsAtOnce(String provider, long megabytes, int watcherPercent,
            int processors) throws IOException, GeneralSecurityException {
        var certificates = new ClientCertificates();
        try (var ports = new ReservedPorts(); var kvd = ProcessMember.kvd(folder.resolve("m"))) {
            URI tlsUrl = URI.create("https://" + ports.reserveUrl().getAuthority());
            metricsUrl = ports.reserveUrl();
            kvd.launchedBy(command -> command.withProcessors(processors));
            member = kvd.start(certificates.writeMemberFiles(folder), "--tls-provider", provider,
                    "--listen-client-urls", kvd.clientUrl() + "," + tlsUrl,
                    "--listen-metrics-urls", metricsUrl,
                    "--memory-limit", megabytes + "m", "--watcher-memory-percent", watcherPercent);
            try (var peak = new PeakMemory(List.of(member));
                    var idle = new IdleClients(tlsUrl, certificates)) {
                reachAllLimits(idle, megabytes << 20);
                System.out.printf("%s: peak of %d in %d MiB%n",
                        provider, peak.overallBytes() >> 20, megabytes);
                assertTrue(peak.overallBytes() <= megabytes << 20, "peak memory");
            } finally {
                assertTrue(member.isRunning(), member.process()::tail);
            }
            try (var later = new IdleClients(tlsUrl, certificates)) {
                later.connect();
            }
            member.process().await("all streams are released", () -> used("streams") == 0);
        }
    }

    /// The console connects to the client port, so it needs the reserve for this machine.
    @Test
    void theConsoleFreesAFullMemberWhoseClientPortIsFull()
            throws IOException, GeneralSecurityException {
        var certificates = new ClientCertificates();
        try (var ports = new ReservedPorts(); var kvd = ProcessMember.kvd(folder.resolve("m"));
                var http = HttpClient.newHttpClient()) {
            URI tlsUrl = URI.create("https://" + ports.reserveUrl().getAuthority());
            URI consoleUrl = ports.reserveUrl();
            metricsUrl = ports.reserveUrl();
            member = kvd.start(certificates.writeMemberFiles(folder), "--memory-limit", "256m",
                    "--listen-client-urls", kvd.clientUrl() + "," + tlsUrl,
                    "--listen-metrics-urls", metricsUrl, "--listen-admin-urls", consoleUrl);
            try (var idle = new IdleClients(tlsUrl, certificates)) {
                var data = new StoreFiller(member.rpc(), 1, MAX_KEY_BYTES, Long.MAX_VALUE);
                fillStoreAndPort(data, idle);

                var console = new ConsoleClient(http, consoleUrl, "");
                console.changeConfirmed("keys/delete-all",
                        "{'prefix':'random/','revision':" + console.revision() + "}");
                console.changeConfirmed("maintenance/reclaim", "{}");

                member.process().await("the ports have room",
                        () -> metric("kvd_network_listener_full{") == 0);
                idle.connect();
            }
        }
    }

    private void fillStoreAndPort(StoreFiller data, IdleClients idle)
            throws IOException, GeneralSecurityException {
        for (int i = 0; i < IDLE_CLIENTS_PER_MEGABYTE * 256; i++) {
            idle.connect();
        }
        data.fillRemainder();
        member.process().await("the port is full", () -> metric("kvd_network_listener_full{") > 0);
    }

    private void reachAllLimits(IdleClients idle, long memoryBytes)
            throws IOException, GeneralSecurityException {
        var data = new StoreFiller(member.rpc(), 1, MAX_KEY_BYTES, 4 * memoryBytes);
        data.prepare();
        try (var readers = new ClientCrowd(member.clientUrl(), CROWD_SIZE);
                var writers = new ClientCrowd(member.clientUrl(), CROWD_SIZE)) {
            CallSpec connect = CallSpec.of("etcdserverpb.KV/Range", "",
                    _ -> RangeRequest.newBuilder().setKey(StoreFiller.text("absent")));
            readers.callTogether(connect, "");
            writers.callTogether(connect, "");
            for (int i = 0; i < IDLE_CLIENTS_PER_MEGABYTE * (memoryBytes >> 20); i++) {
                idle.connect();
            }
            data.fillUntilRefused(StoreFiller.LARGE_LEASE_ID);
            Status refusal = data.fillRemainder();
            assertTrue(OverloadErrors.text(refusal).contains("MiB of heap"), refusal::toString);
            member.process().awaitLine("because the stored data has grown");
            member.process().await("the ports are full",
                    () -> metric("kvd_network_listener_full{") > 0);

            writers.startCalls(LARGE_WATCH, "", STALLED_WATCHER_COUNT);
            fillWatchers();
            idle.openStreamsUntilRefused();
            assertEquals(1, metric("kvd_data_needed_bytes") / metric("kvd_data_limit_bytes"), 0.05);
            sendLargeRequests(readers, writers);
            System.out.printf("%.0f connections, %.0f further streams%n",
                    used("connections"), used("streams"));
        }
    }

    private void fillWatchers() throws IOException {
        var watchers = new WatcherFiller();
        String refusal = watchers.fillUntilRefused(member.rpc());
        assertTrue(refusal.contains("too many watchers"), refusal);
        assertEquals(0.9, used("watchers") / limit("watchers"), 0.02);
        System.out.printf("%d watchers%n", watchers.createdCount());
    }

    /// The requests and the responses are each larger than their shares.
    private void sendLargeRequests(ClientCrowd readers, ClientCrowd writers) throws IOException {
        List<DiscardingCall> calls = new ArrayList<>();
        calls.addAll(readers.startCalls(LARGE_READ, "", CROWD_SIZE));
        calls.addAll(writers.startCalls(LARGE_WRITE, "", CROWD_SIZE));
        calls.forEach(DiscardingCall::startReading);
        int answeredCount = 0;
        for (DiscardingCall call : calls) {
            member.process().await("a large call ends", call.finalStatus()::isDone);
            Status end = call.finalStatus().join();
            assertTrue(end.isOk() || OverloadErrors.isBusy(end)
                    || OverloadErrors.isOverCapacity(end), end::toString);
            answeredCount += end.isOk() ? 1 : 0;
        }
        assertTrue(answeredCount > CROWD_SIZE, answeredCount + " calls are answered");
    }

    private double used(String resource) throws IOException {
        return metric("kvd_client_capacity_used{resource=\"" + resource);
    }

    private double limit(String resource) throws IOException {
        return metric("kvd_client_capacity_limit{resource=\"" + resource);
    }

    /// Sums the series that begin with `prefix`. The client ports are too full to serve them.
    private double metric(String prefix) throws IOException {
        try (InputStream page = metricsUrl.resolve("/metrics").toURL().openStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8).lines()
                    .filter(line -> line.startsWith(prefix))
                    .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                    .sum();
        }
    }
}
