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
final class NewConnectionCheck {

    private static final System.Logger LOG = System.getLogger(NewConnectionCheck.class.getName());
    /// While trials succeed, a trial connection is opened with every fifth probe.
    private static final int PROBES_PER_TRIAL = 5;
    /// The number of failed trials in a row that count as a fault. A stopping peer closes its port
    /// before its streams, so one failure means nothing.
    private static final int FAILURES_BEFORE_FAULT = 2;
    /// A fault that the peer has reported expires after this many probes, unless it is reported
    /// again.
    private static final int REPORT_LIFETIME_PROBES = 4;
    /// The number of probes between two warnings about a fault, which is about a minute.
    private static final int PROBES_PER_WARNING = 15;

    private final PeerContext peer;
    private final BooleanSupplier linked;
    private volatile ConnectionFault outgoingFault;
    private volatile ConnectionFault incomingFault;
    private long probeCount;
    private long nextTrialProbe;
    private long nextWarningProbe;
    private long lastReportProbe;
    private int failureCount;
    private boolean trialRunning;

    /// @param linked whether messages reach the peer
    NewConnectionCheck(PeerContext peer, BooleanSupplier linked) {
        this.peer = peer;
        this.linked = linked;
    }

    /// The present faults, in both directions.
    List<ConnectionFault> faults() {
        return Stream.of(outgoingFault, incomingFault).filter(Objects::nonNull).toList();
    }

    /// Called with each probe of the peer.
    void onProbe(PeerRequest probe) {
        probeCount++;
        if (probeCount - lastReportProbe > REPORT_LIFETIME_PROBES) {
            incomingFault = null;
        }
        if (!linked.getAsBoolean()) {
            // A peer without links is reported as lost.
            failureCount = 0;
            outgoingFault = null;
            incomingFault = null;
        } else if (!trialRunning && (failureCount > 0 || probeCount >= nextTrialProbe)) {
            trialRunning = true;
            nextTrialProbe = probeCount + PROBES_PER_TRIAL;
            peer.links().client().renew(probe).whenCompleteAsync(
                    (nothing, failure) -> onResult(probe.url(), failure), peer.home());
        }
        warnIfDue();
    }

    /// Called when the peer reports that it cannot open connections to this member. Any thread.
    void onReport(String reason) {
        peer.home().execute(() -> {
            nextWarningProbe = incomingFault == null ? probeCount : nextWarningProbe;
            lastReportProbe = probeCount;
            incomingFault = new ConnectionFault(peer.id(), false, reason);
            warnIfDue();
        });
    }

    private void onResult(URI url, Throwable failure) {
        trialRunning = false;
        if (failure == null) {
            if (outgoingFault != null) {
                LOG.log(System.Logger.Level.INFO, "new connections to peer "
                        + Long.toHexString(peer.id()) + " work again");
            }
            failureCount = 0;
            outgoingFault = null;
        } else if (linked.getAsBoolean() && ++failureCount >= FAILURES_BEFORE_FAULT) {
            nextWarningProbe = outgoingFault == null ? probeCount : nextWarningProbe;
            outgoingFault = new ConnectionFault(peer.id(), true, reason(url, failure));
            peer.links().client().ask(
                    ConnectionFaultHandler.reportRequest(peer.self(), url, outgoingFault.reason()));
            warnIfDue();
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

    private void warnIfDue() {
        if (probeCount < nextWarningProbe) {
            return;
        }
        for (ConnectionFault fault : faults()) {
            nextWarningProbe = probeCount + PROBES_PER_WARNING;
            LOG.log(System.Logger.Level.WARNING, (fault.outgoing()
                    ? "cannot open new connections to peer "
                    : "cannot accept new connections from peer ") + Long.toHexString(peer.id())
                    + ": " + fault.reason() + ". Older connections still work: correct this"
                    + " before either member is restarted");
        }
    }
}
