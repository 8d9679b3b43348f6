package kv.client.advice;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.report.ClientTlsReport;
import kv.api.report.ClientTlsReport.Failures;
import kv.api.report.ClientTlsReport.Use;
import kv.client.cluster.ClusterView;
import kv.client.cluster.MemberView;
import kv.client.safety.DataSafety;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientTlsRulesTest {

    private static final long DAY_MS = 86_400_000;

    @ParameterizedTest
    @CsvSource(textBlock = """
            # renewed in place
            0, shop,  a, 10, 30, false
            # renewed in a new pod
            0, shop,  b, 30, 30, false
            # an old connection is open
            1, shop,  a, 30, 30, true
            # only another instance renewed
            0, shop,  b, 10, 30, true
            # rolled back
            0, shop,  a, 10, 10, true
            # another application
            0, other, a, 30, 30, true
            """)
    void aRenewalAtAnotherMemberEndsTheWarning(int oldConnections, String name,
            String address, long firstMs, long lastMs, boolean warns) {
        var old = new Use("shop", "a", 3 * DAY_MS, true, 0, 20, oldConnections);
        var renewed = new Use(name, address, 365 * DAY_MS, false, firstMs, lastMs, 1);
        String warning = "Client certificates need renewal: \"shop\" at a expires in 3 days.";
        assertEquals(warns ? List.of(warning) : List.of(),
                warnings(using(List.of(old)), using(List.of(renewed))));
    }

    @Test
    void listsTheMostUrgentClientsOnce() {
        List<Use> uses = new ArrayList<>();
        for (int days = 6; days >= 0; days--) {
            uses.add(new Use("app" + days, "a", days * DAY_MS - 1, true, 0, 0, 1));
        }
        String warning = warnings(using(uses), using(uses)).getFirst();
        assertTrue(warning.contains(": \"app0\" at a has expired; \"app1\""), warning);
        assertTrue(warning.endsWith("4 days; and 2 more."), warning);
    }

    @Test
    void namesTheMembersAtWhichAnAddressFails() {
        var failing = new ClientTlsReport(false, List.of(), List.of(new Failures("a", "why", 3)));
        assertEquals(List.of("TLS handshakes keep failing: from a at m1, m3 (why)."),
                warnings(failing, using(List.of()), failing));
    }

    @Test
    void tellsABalancerHowToCheckHealth() {
        var failing = new ClientTlsReport(false, List.of(), List.of(new Failures("a", "why", 3)));
        String remedy = advice(failing).getFirst().remedy();
        assertTrue(remedy.matches(".*health check.*/readyz at --listen-metrics-urls.*"), remedy);
    }

    @Test
    void givesEachMembersOwnReason() {
        var expired = new ClientTlsReport(false, List.of(), List.of(new Failures("a", "old", 3)));
        var unknown = new ClientTlsReport(false, List.of(), List.of(new Failures("a", "CA", 3)));
        assertEquals(List.of("TLS handshakes keep failing: from a at m1 (old); from a at m2 (CA)."),
                warnings(expired, unknown));
    }

    @Test
    void warnsOfInitWithoutAuthenticationIfAllMembersAgree() {
        var open = new ClientTlsReport(true, List.of(), List.of());
        assertTrue(warnings(open, open).getFirst().startsWith("Authentication is off"));
        assertEquals(List.of(), warnings(open, using(List.of())));
    }

    private static ClientTlsReport using(List<Use> uses) {
        return new ClientTlsReport(false, uses, List.of());
    }

    private static List<String> warnings(ClientTlsReport... reports) {
        return advice(reports).stream().map(Advice::sentence).toList();
    }

    private static List<Advice> advice(ClientTlsReport... reports) {
        List<MemberView> members = new ArrayList<>();
        Map<Long, ClientTlsReport> byId = new HashMap<>();
        for (ClientTlsReport report : reports) {
            long id = members.size() + 1;
            byId.put(id, report);
            members.add(new MemberView(id, "m" + id, false, List.of(),
                    Optional.of(StatusResponse.getDefaultInstance()), Optional.empty()));
        }
        var view = new ClusterView(Optional.empty(), 7, 1, 1, 2, 3, members, List.of(),
                new ClusterView.Read(Optional.empty(), 500));
        var findings = new MemberFindings(DataSafety.UNKNOWN, List.of(), Map.of(), byId, Map.of(),
                Map.of());
        var evidence = new Evidence(
                view, Map.of(), Optional.empty(), Instant.EPOCH, findings, Optional.empty());
        return ClusterHealth.of(evidence).warnings();
    }
}
