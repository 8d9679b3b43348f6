package kv.integration.sick;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import kv.harness.Await;
import kv.harness.ExternalCommand;
import kv.harness.ExternalProgram;
import kv.harness.LinkedImage;
import kv.harness.PemCertificate;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;
import kv.integration.program.PeerCertificates;

/// New connections between members fail because of bad certificates, while the old ones stay open.
/// kvd must report the fault meanwhile, and still pass its probes.
final class BadCertificates implements GrayFailure {

    /// How long the certificates stay bad. A member checks its connections every 30 seconds, and a
    /// lease lasts ten seconds.
    private static final Duration FAULT_DURATION = Duration.ofSeconds(50);
    private static final Duration SHORT_LIFE = Duration.ofSeconds(3);
    private static final long ROLLOUT_PAUSE_MS = 5_000;
    private static final String FAULT_METRIC_PATTERN =
            "kvd_network_peer_connection_faults(?=.direction=\"%s)";

    private final boolean usesNewAuthority;
    private final int[] memberNumbers;
    private PeerCertificates certificates;

    private BadCertificates(boolean usesNewAuthority, int... memberNumbers) {
        this.usesNewAuthority = usesNewAuthority;
        this.memberNumbers = memberNumbers.clone();
    }

    /// The certificates of the members with these numbers expire.
    static BadCertificates expiring(int... numbers) {
        return new BadCertificates(false, numbers);
    }

    /// The leader gets a certificate of an authority that the others learn of only later.
    static BadCertificates ofNewAuthority() {
        return new BadCertificates(true, 1);
    }

    @Override
    public void prepare(ProcessCluster cluster, List<ProcessMember> sick) throws IOException {
        certificates = new PeerCertificates(cluster);
    }

    @Override
    public void inject(ProcessCluster cluster, List<ProcessMember> sick) throws IOException {
        PemCertificate second = certificates.newAuthority("second");
        for (int number : memberNumbers) {
            if (usesNewAuthority) {
                certificates.issue(cluster.member(number), second, PeerCertificates.LONG_VALIDITY);
            } else {
                certificates.renew(cluster.member(number), SHORT_LIFE);
            }
        }
        Await.pause(FAULT_DURATION.toMillis());
        ProcessMember first = cluster.member(memberNumbers[0]);
        if (first.program().isKvd()) {
            requireReports(first);
        }
        for (ProcessMember member : cluster.members()) {
            if (usesNewAuthority) {
                certificates.issue(member, second, PeerCertificates.LONG_VALIDITY);
                Await.pause(ROLLOUT_PAUSE_MS);
            } else {
                certificates.renew(member, PeerCertificates.LONG_VALIDITY);
            }
        }
    }

    private void requireReports(ProcessMember member) throws IOException {
        for (String direction : List.of("outgoing", "incoming")) {
            assertEquals(2, member.metric(FAULT_METRIC_PATTERN.formatted(direction)), direction);
        }
        String reason = usesNewAuthority ? "cannot be verified" : "expired";
        String name = member.name();
        assertTrue(member.log().matches("(?s).*cannot accept new connections from peer \\w+: the"
                + " certificate of CN=" + name + "[^\n]*" + reason + ".*"), member::log);
        ExternalCommand kvsh = LinkedImage.BUILT.kvsh().with("--endpoints", member.clientUrl());
        String status = kvsh.succeed("status");
        assertTrue(status.contains("cannot open new connections to " + name + ": the certificate")
                && !status.contains("Healthy"), status);
        String events = kvsh.succeed("events");
        assertTrue(events.contains(name + " could open no new connections to m2: "), events);
        for (String probe : List.of("/livez", "/readyz", "/health")) {
            ExternalCommand.of(ExternalProgram.require("curl", "curl"), "-sf")
                    .succeed(member.clientUrl().resolve(probe));
        }
    }

    @Override
    public void onRecovery(ProcessCluster cluster) throws IOException {
        for (ProcessMember member : cluster.members()) {
            if (member.program().isKvd()) {
                Await.until("new connections work again",
                        () -> member.metric(FAULT_METRIC_PATTERN.formatted("outgoing")) == 0);
            }
        }
    }
}
