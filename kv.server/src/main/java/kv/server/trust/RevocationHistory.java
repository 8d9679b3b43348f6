package kv.server.trust;

import java.math.BigInteger;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiConsumer;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.events.EventKind;
import kv.api.report.TrustReport;
import kv.api.report.TrustReport.LostRevocations;
import kv.api.report.TrustReport.Revocations;
import kv.member.log.Log;

/// Remembers every serial number that the revocation lists of a member have named, and reports
/// those that a list no longer names. The history refuses no certificate: only the lists do. One
/// thread at a time, except for [#losses].
final class RevocationHistory {

    private static final Log LOG = Log.of(RevocationHistory.class);
    private static final int MAX_LOGGED_SERIALS = 10;

    private final RevocationFile file;
    private final BiConsumer<EventKind, String> events;
    private final Map<String, Set<BigInteger>> everRevoked;
    private final Map<String, Set<BigInteger>> nowRevoked = new TreeMap<>();
    private final Map<String, LostRevocations> losses = new ConcurrentSkipListMap<>();
    private boolean unsaved;

    /// @param events records an event with its detail
    RevocationHistory(RevocationFile file, BiConsumer<EventKind, String> events) {
        this.file = file;
        this.events = events;
        everRevoked = file.read();
    }

    /// Compares the list that a port now uses with all its earlier lists.
    ///
    /// @param listFile empty if the port has no list
    void onList(String port, String listFile, Set<BigInteger> serials) {
        nowRevoked.put(port, serials);
        Set<BigInteger> ever = everRevoked.computeIfAbsent(port, absent -> new HashSet<>());
        unsaved |= ever.addAll(serials);
        Set<BigInteger> lost = new HashSet<>(ever);
        lost.removeAll(serials);
        if (!lost.isEmpty()) {
            onLoss(new LostRevocations(port, Revocations.of(listFile, lost)));
        } else if (losses.containsKey(port)) {
            LOG.info("the lost revocations are back", "port", port, "path", listFile);
            events.accept(EventKind.REVOCATIONS_BACK, losses.remove(port).describe());
        }
        if (unsaved) {
            unsaved = !file.write(everRevoked);
        }
    }

    private void onLoss(LostRevocations loss) {
        if (loss.equals(losses.put(loss.port(), loss))) {
            return;
        }
        LOG.warn("revocations have disappeared, so revoked certificates may work again",
                "lost", loss.describe(),
                "serials", loss.lost().serials().stream().limit(MAX_LOGGED_SERIALS).toList(),
                "next-step", "install the newest revocation list, and see Keep one working copy in"
                        + " docs/security.md; if the change is intended, run: kvsh auth "
                        + TrustReport.ACCEPT_CALL);
        events.accept(EventKind.REVOCATIONS_LOST, loss.describe());
    }

    /// The present losses, at most one for each port. Any thread; never waits for the file.
    List<LostRevocations> losses() {
        return List.copyOf(losses.values());
    }

    /// Forgets the lost revocations, and returns them.
    ///
    /// @throws KvException if that cannot be saved, because a restart would bring the warning back
    List<LostRevocations> acceptLosses() {
        List<LostRevocations> accepted = losses();
        if (!accepted.isEmpty() && !file.write(nowRevoked)) {
            throw new KvException(StatusCode.FAILED_PRECONDITION,
                    "kvd: cannot write " + file.path() + "; the member's log says why");
        }
        for (LostRevocations loss : accepted) {
            everRevoked.get(loss.port()).retainAll(nowRevoked.get(loss.port()));
            losses.remove(loss.port());
            LOG.warn("an operator has accepted the loss of revocations", "lost", loss.describe());
            events.accept(EventKind.REVOCATION_LOSS_ACCEPTED, loss.describe());
        }
        return accepted;
    }
}
