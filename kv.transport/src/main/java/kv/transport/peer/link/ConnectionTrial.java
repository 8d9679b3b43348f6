package kv.transport.peer.link;

import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import kv.transport.peer.ConnectionFault;
import kv.transport.peer.client.PeerRequest;
import kv.transport.tls.TlsFailures;

/// Checks with trial connections whether new connections to a peer still work, which the open
/// streams do not show. They fail once a certificate has expired, for example. The state is changed
/// on the peer's home event loop; any thread may read the faults.
///
/// The peer cannot tell whose connections fail at its port, so the fault is reported to it over an
/// existing connection.
final class ConnectionTrial {

    private static final System.Logger LOG = System.getLogger(ConnectionTrial.class.getName());
    /// While trials succeed, a trial connection is opened with every fifth probe.
    private static final int PROBES_PER_TRIAL = 5;
    /// The number of failed trials in a row that count as a fault. A stopping peer closes its port
    /// before its streams, so one failure means nothing.
    private static final int FAILURES_OF_A_FAULT = 2;
    /// A fault that the peer has reported expires after this many probes, unless it is reported
    /// again.
    private static final int PROBES_PER_REPORT = 4;
    /// The number of probes between two warnings about a fault, which is about a minute.
    private static final int PROBES_PER_WARNING = 15;

    private final PeerContext peer;
    private final BooleanSupplier linked;
    private volatile ConnectionFault outgoing;
    private volatile ConnectionFault incoming;
    private long probes;
    private long nextTrialProbe;
    private long nextWarningProbe;
    private long reportedProbe;
    private int failures;
    private boolean trying;

    /// @param linked whether messages reach the peer
    ConnectionTrial(PeerContext peer, BooleanSupplier linked) {
        this.peer = peer;
        this.linked = linked;
    }

    /// The present faults, in both directions.
    List<ConnectionFault> faults() {
        return Stream.of(outgoing, incoming).filter(Objects::nonNull).toList();
    }

    /// Called with each probe of the peer.
    void onProbe(PeerRequest probe) {
        probes++;
        if (probes - reportedProbe > PROBES_PER_REPORT) {
            incoming = null;
        }
        if (!linked.getAsBoolean()) {
            // A peer without links is reported as lost.
            failures = 0;
            outgoing = null;
            incoming = null;
        } else if (!trying && (failures > 0 || probes >= nextTrialProbe)) {
            trying = true;
            nextTrialProbe = probes + PROBES_PER_TRIAL;
            peer.links().client().renew(probe).whenCompleteAsync(
                    (_, failure) -> onResult(probe.url(), failure), peer.home());
        }
        warn();
    }

    /// Called when the peer reports that it cannot open connections to this member. Any thread.
    void onReport(String reason) {
        peer.home().execute(() -> {
            nextWarningProbe = incoming == null ? probes : nextWarningProbe;
            reportedProbe = probes;
            incoming = new ConnectionFault(peer.id(), false, reason);
            warn();
        });
    }

    private void onResult(URI url, Throwable failure) {
        trying = false;
        if (failure == null) {
            if (outgoing != null) {
                LOG.log(System.Logger.Level.INFO, "new connections to peer "
                        + Long.toHexString(peer.id()) + " work again");
            }
            failures = 0;
            outgoing = null;
        } else if (linked.getAsBoolean() && ++failures >= FAILURES_OF_A_FAULT) {
            nextWarningProbe = outgoing == null ? probes : nextWarningProbe;
            outgoing = new ConnectionFault(peer.id(), true, reason(url, failure));
            peer.links().client().ask(FaultHandler.report(peer.self(), url, outgoing.reason()));
            warn();
        }
    }

    /// Describes why a trial has failed. If this member refused the peer's certificate, the error
    /// names it. Otherwise this member's certificate is added, because a refusal by the peer names
    /// none.
    private String reason(URI url, Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        String text = TlsFailures.reason(cause)
                .orElseGet(() -> Objects.toString(cause.getMessage(), "no response in time"));
        return TlsFailures.refusedCertificate(cause) ? text : text + peer.links().dialer()
                .certificate(url).map(own -> "; the connecting member has " + own).orElse("");
    }

    private void warn() {
        if (probes < nextWarningProbe) {
            return;
        }
        for (ConnectionFault fault : faults()) {
            nextWarningProbe = probes + PROBES_PER_WARNING;
            LOG.log(System.Logger.Level.WARNING, (fault.outgoing()
                    ? "cannot open new connections to peer "
                    : "cannot accept new connections from peer ") + Long.toHexString(peer.id())
                    + ": " + fault.reason() + ". Older connections still work: correct this"
                    + " before either member is restarted");
        }
    }
}
