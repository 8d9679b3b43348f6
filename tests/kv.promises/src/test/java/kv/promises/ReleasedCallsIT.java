package kv.promises;

import static org.junit.jupiter.api.Assertions.assertAll;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.regex.Pattern;
import kv.harness.Await;
import kv.harness.ProcessMember;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Calls must be served or refused, audited, counted and reported as by the released version.
@Timeout(180)
class ReleasedCallsIT {

    /// Matches the metric samples that count calls. Message counts are left out, because they
    /// depend on the size of a snapshot.
    private static final Pattern COUNT = Pattern.compile("(grpc_server_(started|handled)_total"
            + "|grpc_server_handling_seconds_count|etcd_server_client_requests_total"
            + "|etcd_server_request_duration_seconds_count)\\{.*} [1-9].*");

    @TempDir
    private Path folder;

    @Test
    void callsAreAnsweredAuditedAndCounted() throws Exception {
        Path backup = Files.createDirectory(folder.resolve("backup"));
        ProcessMember member = ProcessMember.kvd(folder.resolve("data"));
        try (ProcessMember server = member.start(
                "--bcrypt-cost=4", "--enable-v2", "--audit-writes", "--metrics=extensive",
                "--backup-url=" + backup.toUri(), "--verify-files-interval=1h",
                "--warning-unary-request-duration=1ns",
                "--auto-tls", "--listen-client-urls", member.clientUrl() + ",https://localhost:0");
                CallScript script = new CallScript(server.clientUrl())) {
            List<String> outcomes = script.play();
            Await.until("the last lease has expired",
                    () -> audit().stream().anyMatch(line -> line.contains("Lease/Expire")));
            SortedSet<String> metrics = Surface.metrics(server);
            Released.lines("surface/metrics.txt").forEach(metrics::remove);
            assertAll(
                    () -> Released.assertSame(CallScript.FILE, outcomes),
                    () -> Released.assertSame("calls/audit-writes.jsonl", audit()),
                    () -> Released.assertSame("calls/counts.txt", counts(server)),
                    () -> Released.assertOffered("calls/fields.txt", script.responseFields()),
                    () -> Released.assertOffered("calls/metrics.txt", metrics));
        }
    }

    @Tag("long")
    @Test
    void ordinaryWritesAreNotAuditedByDefault() throws Exception {
        try (ProcessMember server = ProcessMember.kvd(folder.resolve("data")).start(
                "--bcrypt-cost=4", "--enable-v2");
                CallScript script = new CallScript(server.clientUrl())) {
            script.play();
        }
        Released.assertSame("calls/audit.jsonl", audit());
    }

    /// The lines of the audit file, with placeholders for times and ports, which differ between
    /// runs.
    private List<String> audit() throws IOException {
        return Files.readAllLines(folder.resolve("data/member/audit.log")).stream()
                .map(line -> line.replaceFirst("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z", "TIME")
                        .replaceFirst("127\\.0\\.0\\.1:\\d+", "127.0.0.1:PORT"))
                .toList();
    }

    private static List<String> counts(ProcessMember server) throws Exception {
        return HttpRequests.get(server.clientUrl().resolve("/metrics")).body().lines()
                .filter(COUNT.asMatchPredicate()).sorted().toList();
    }
}
