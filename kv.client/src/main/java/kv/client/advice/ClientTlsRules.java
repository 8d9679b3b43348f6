package kv.client.advice;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import kv.api.report.ClientTlsReport;
import kv.api.report.ClientTlsReport.Failures;
import kv.api.report.ClientTlsReport.Use;
import kv.client.advice.Advice.Level;
import kv.client.cluster.MemberView;
import kv.client.cluster.Topic;

/// Rules about the certificates and handshakes of clients. They judge the reports of all members
/// together, because a client may connect to another member after a renewal. Stateless.
final class ClientTlsRules {

    private static final int MAX_LISTED_CLIENTS = 5;

    /// One address can fail for another reason at each member.
    private record FailingClient(String address, String reason) {
    }

    private ClientTlsRules() {
    }

    static Stream<Advice> expiringCertificates(Evidence evidence) {
        List<Use> uses = new ArrayList<>();
        for (ClientTlsReport report : evidence.findings().clientTls().values()) {
            uses.addAll(report.certificates());
        }
        uses.sort(Comparator.comparingLong(Use::expiryMs).thenComparing(Use::name)
                .thenComparing(Use::address));
        Set<String> clients = new LinkedHashSet<>();
        for (Use use : uses) {
            if (use.renewalDue() && !isReplaced(use, uses)) {
                clients.add(describe(use, evidence.now().toEpochMilli()));
            }
        }
        return warning("Client certificates need renewal: ", clients,
                "Give each client a new certificate, and restart or reconnect the client. If kvd"
                        + " init has made the certificate, use kvd init renew.");
    }

    private static String describe(Use use, long nowMs) {
        long leftMs = use.expiryMs() - nowMs;
        String end = leftMs < 0 ? "has expired" : "expires in " + Text.duration(leftMs / 1_000.0);
        return "\"" + use.name() + "\" at " + use.address() + " " + end;
    }

    private static boolean isReplaced(Use old, List<Use> all) {
        if (old.connections() > 0) {
            return false;
        }
        for (Use other : all) {
            // A restarted pod has a new address. But an address that had the new certificate
            // earlier belongs to another instance of the application.
            long sinceMs = other.address().equals(old.address())
                    ? other.lastHandshakeMs() : other.firstHandshakeMs();
            if (other.name().equals(old.name()) && other.expiryMs() > old.expiryMs()
                    && sinceMs > old.lastHandshakeMs()) {
                return true;
            }
        }
        return false;
    }

    static Stream<Advice> failingHandshakes(Evidence evidence) {
        Map<FailingClient, Set<String>> membersByClient = new LinkedHashMap<>();
        for (MemberView member : evidence.view().members()) {
            ClientTlsReport report = evidence.findings().clientTls().get(member.id());
            if (report == null) {
                continue;
            }
            for (Failures series : report.failures()) {
                var client = new FailingClient(series.address(), series.reason());
                membersByClient.computeIfAbsent(client, absent -> new LinkedHashSet<>())
                        .add(member.shownName());
            }
        }
        List<String> clients = new ArrayList<>();
        membersByClient.forEach((client, members) -> clients.add("from " + client.address()
                + " at " + String.join(", ", members) + " (" + client.reason() + ")"));
        return warning("TLS handshakes keep failing: ", clients,
                "If the address is a load balancer's, its health check may be the cause: let it"
                        + " request /readyz at --listen-metrics-urls. Give a client of yours a"
                        + " valid certificate and the cluster's current CA. Block only an unknown"
                        + " address in the firewall.");
    }

    private static Stream<Advice> warning(String start, Collection<String> clients, String remedy) {
        if (clients.isEmpty()) {
            return Stream.empty();
        }
        String listed = String.join("; ", clients.stream().limit(MAX_LISTED_CLIENTS).toList());
        if (clients.size() > MAX_LISTED_CLIENTS) {
            listed += "; and " + (clients.size() - MAX_LISTED_CLIENTS) + " more";
        }
        return Stream.of(Advice.of(Level.WARNING, start + listed + ".", remedy,
                Topic.CLIENT_CERTIFICATES));
    }
}
