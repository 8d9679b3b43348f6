package kv.integration.sick;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import kv.harness.Await;
import kv.harness.Certificate;
import kv.harness.Cluster;
import kv.harness.Command;
import kv.harness.ExternalProgram;
import kv.harness.Image;
import kv.harness.Member;
import kv.integration.program.PeerCertificates;

/// New connections between members fail because of bad certificates, while the old ones stay open.
/// kvd must report the fault meanwhile, and still pass its probes.
final class BadCertificates implements Sickness {

    /// How long the certificates stay bad. A member checks its connections every 30 seconds, and a
    /// lease lasts ten seconds.
    private static final Duration FAULT = Duration.ofSeconds(50);
    private static final Duration SHORT_LIFE = Duration.ofSeconds(3);
    private static final long TURN_MS = 5_000;
    private static final String FAULTS = "kvd_network_peer_connection_faults(?=.direction=\"%s)";

    private final boolean newAuthority;
    private final int[] numbers;
    private PeerCertificates certificates;

    private BadCertificates(boolean newAuthority, int... numbers) {
        this.newAuthority = newAuthority;
        this.numbers = numbers.clone();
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
    public void prepare(Cluster cluster, List<Member> sick) throws IOException {
        certificates = new PeerCertificates(cluster);
    }

    @Override
    public void afflict(Cluster cluster, List<Member> sick) throws IOException {
        Certificate second = certificates.newAuthority("second");
        for (int number : numbers) {
            if (newAuthority) {
                certificates.issue(cluster.member(number), second, PeerCertificates.LASTING);
            } else {
                certificates.renew(cluster.member(number), SHORT_LIFE);
            }
        }
        Await.pause(FAULT.toMillis());
        Member first = cluster.member(numbers[0]);
        if (first.program().isKvd()) {
            requireReports(first);
        }
        for (Member member : cluster.members()) {
            if (newAuthority) {
                certificates.issue(member, second, PeerCertificates.LASTING);
                Await.pause(TURN_MS);
            } else {
                certificates.renew(member, PeerCertificates.LASTING);
            }
        }
    }

    private void requireReports(Member member) throws IOException {
        for (String direction : List.of("outgoing", "incoming")) {
            assertEquals(2, member.metric(FAULTS.formatted(direction)), direction);
        }
        String reason = newAuthority ? "cannot be verified" : "expired";
        String name = member.name();
        assertTrue(member.log().matches("(?s).*cannot accept new connections from peer \\w+: the"
                + " certificate of CN=" + name + "[^\n]*" + reason + ".*"), member::log);
        Command kvsh = Image.BUILT.kvsh().with("--endpoints", member.clientUrl());
        String status = kvsh.succeed("status");
        assertTrue(status.contains("cannot open new connections to " + name + ": the certificate")
                && !status.contains("Healthy"), status);
        String events = kvsh.succeed("events");
        assertTrue(events.contains(name + " could open no new connections to m2: "), events);
        for (String probe : List.of("/livez", "/readyz", "/health")) {
            Command.of(ExternalProgram.require("curl", "curl"), "-sf")
                    .succeed(member.clientUrl().resolve(probe));
        }
    }

    @Override
    public void recovered(Cluster cluster) throws IOException {
        for (Member member : cluster.members()) {
            if (member.program().isKvd()) {
                Await.until("new connections work again",
                        () -> member.metric(FAULTS.formatted("outgoing")) == 0);
            }
        }
    }
}
