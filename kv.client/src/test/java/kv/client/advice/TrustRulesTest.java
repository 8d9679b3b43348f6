package kv.client.advice;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.report.TrustReport;
import kv.api.report.TrustReport.Authorities;
import kv.api.report.TrustReport.LostRevocations;
import kv.api.report.TrustReport.Port;
import kv.api.report.TrustReport.Revocations;
import kv.client.cluster.ClusterView;
import kv.client.cluster.MemberView;
import kv.client.cluster.Verdict;
import kv.client.safety.DataSafety;
import org.junit.jupiter.api.Test;

class TrustRulesTest {

    private static final String DIFFERENT_LISTS = "Members have different revocation lists at the"
            + " client port, so a revoked certificate may still work: ";

    private final List<MemberView> members = new ArrayList<>();
    private final Map<Long, TrustReport> reports = new HashMap<>();

    private static Revocations list(String file, long... serials) {
        return Revocations.of(file, LongStream.of(serials).mapToObj(BigInteger::valueOf).toList());
    }

    /// A port without authorities requires no certificate, as with `--auto-tls`.
    private static Port port(String name, Revocations list, String... authorities) {
        return new Port(name, authorities.length > 0, new TrustReport.Certificate("", ""),
                new Authorities("ca.pem", List.of(authorities), false), list, List.of());
    }

    private long addWithoutReport(String scheme) {
        long id = members.size() + 1L;
        members.add(new MemberView(id, "m" + id, false, List.of(scheme + "://127.0.0.1:2379"),
                Optional.of(StatusResponse.newBuilder().setVersion("3.7.1").build()),
                Optional.empty()));
        return id;
    }

    private void add(Port port, LostRevocations... losses) {
        reports.put(addWithoutReport("https"),
                new TrustReport(List.of(port), TrustReport.ConfigFile.NONE, List.of(losses)));
    }

    private ClusterHealth health() {
        var view = new ClusterView(Optional.empty(), 7, 1, 1, 2, 3, members, List.of(),
                new ClusterView.Read(Optional.empty(), 500));
        var findings =
                new MemberFindings(DataSafety.UNKNOWN, List.of(), Map.of(), Map.of(), reports,
                        Map.of());
        return ClusterHealth.of(new Evidence(
                view, Map.of(), Optional.empty(), Instant.EPOCH, findings, Optional.empty()));
    }

    private List<String> warnings() {
        assertEquals(Verdict.Level.HEALTHY, health().verdict().level());
        return health().warnings().stream().map(Advice::sentence).toList();
    }

    private boolean isUnchecked(String names) {
        return health().unchecked().orElse("").contains("the CAs and revocations of " + names);
    }

    @Test
    void equalContentInOtherFilesIsQuiet() {
        add(port("client", list("a.crl", 1, 2), "aa"));
        add(port("client", list("b.crl", 2, 1), "aa"));
        assertEquals(List.of(), warnings());
        assertFalse(isUnchecked(""));
    }

    @Test
    void namesTheMembersThatLackARevocationEvenIfTheyAreTheMajority() {
        add(port("client", list("a.crl", 1, 2), "aa"));
        add(port("client", list("b.crl", 1), "aa"));
        add(port("client", list(""), "aa"));
        assertEquals(List.of(DIFFERENT_LISTS + "m2 (b.crl) lacks 1 revocation;"
                + " m3 (no --client-crl-file) lacks 2 revocations."), warnings());
    }

    @Test
    void namesBothMembersIfEachLacksARevocation() {
        add(port("client", list("a.crl", 1), "aa"));
        add(port("client", list("b.crl", 2), "aa"));
        assertEquals(List.of(DIFFERENT_LISTS
                + "m1 (a.crl) lacks 1 revocation; m2 (b.crl) lacks 1 revocation."), warnings());
    }

    @Test
    void findsADifferenceBeyondTheReportedSerials() {
        add(port("peer", list("a.crl", LongStream.range(0, 1_000).toArray()), "aa"));
        add(port("peer", list("b.crl", LongStream.range(0, 999).toArray()), "aa"));
        assertTrue(warnings().getFirst().matches(
                ".*peer port.*1000 revoked.* at m1 .a.crl.; 999 revoked.* at m2 .b.crl.*"));
    }

    @Test
    void groupsTheMembersByTheirAuthorities() {
        add(port("peer", list(""), "aa", "bb"));
        add(port("peer", list(""), "aa"));
        add(port("peer", list(""), "aa", "bb"));
        assertEquals(List.of("Members trust different CAs at the peer port: CA aa and CA bb at"
                + " m1 (ca.pem), m3 (ca.pem); CA aa at m2 (ca.pem)."), warnings());
    }

    @Test
    void membersThatCannotBeComparedAreUnchecked() {
        add(port("peer", list("a.crl", 1), "aa"));
        addWithoutReport("http");
        assertEquals(List.of(), warnings());
        assertTrue(isUnchecked("m2"));
    }

    @Test
    void namesTheMembersThatRequireNoCertificateOrHaveNoTls() {
        add(port("peer", list("a.crl", 1), "aa"));
        add(port("peer", list("")));
        add(port("client", list("")));
        assertEquals(List.of("Other members require a certificate at the peer port, but these"
                + " members do not: m2, m3."), warnings());
    }

    @Test
    void aClusterWithoutClientCertificatesIsQuiet() {
        add(port("peer", list("")));
        addWithoutReport("http");
        assertEquals(List.of(), warnings());
        assertFalse(isUnchecked(""));
    }

    @Test
    void reportsALossAlthoughNoMemberDiffers() {
        add(port("client", list("a.crl"), "aa"), new LostRevocations("client", list("a.crl", 1)));
        assertEquals(List.of("Revocations have disappeared from the lists:"
                + " m1 lost 1 at the client port (a.crl)."), warnings());
    }

    @Test
    void reportsAFileThatCannotBeUsed() {
        Port old = port("client", list("a.crl"), "aa");
        add(new Port("client", true, old.certificate(), old.authorities(), old.revocations(),
                List.of("a.crl: permission denied")));
        assertTrue(warnings().getFirst().endsWith("m1: a.crl: permission denied."));
    }
}
