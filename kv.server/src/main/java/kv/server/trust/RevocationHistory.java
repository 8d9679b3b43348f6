package kv.server.trust;

import java.math.BigInteger;
import java.nio.file.Path;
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
import kv.store.file.DataDirectory;
import kv.store.file.FileAccess;
import kv.transport.tls.file.RevokedCertificates;
import kv.transport.tls.file.RevokedCertificates.Issuer;

/// Remembers every certificate that the revocation lists of a member have named, so that its ports
/// go on refusing them, and reports those that a list no longer names. One thread at a time, except
/// where noted.
public final class RevocationHistory {

    private static final Log LOG = Log.of(RevocationHistory.class);
    private static final int MAX_LOGGED_SERIALS = 10;

    private final RevocationFile file;
    /// Immutable, and replaced as a whole.
    private volatile Map<String, RevokedCertificates> everRevoked;
    private final Map<String, Set<BigInteger>> nowRevoked = new TreeMap<>();
    private final Map<String, LostRevocations> losses = new ConcurrentSkipListMap<>();
    private BiConsumer<EventKind, String> events;
    private boolean unsaved;

    /// Reads the history of earlier runs. Writes nothing until a [TrustMonitor] starts.
    public RevocationHistory(FileAccess files, Path dataDirectory) {
        file = new RevocationFile(files, DataDirectory.revocations(dataDirectory));
        RevocationFile.Content saved = file.read();
        everRevoked = saved.byPort();
        unsaved = saved.hasDamagedLines();
    }

    /// The certificates that a port must refuse, whatever its list says. Any thread; never waits.
    ///
    /// @param port [TrustReport#CLIENT] or [TrustReport#PEER]
    public RevokedCertificates revoked(String port) {
        return everRevoked.getOrDefault(port, RevokedCertificates.NONE);
    }

    /// @param recorder records an event with its detail
    void reportTo(BiConsumer<EventKind, String> recorder) {
        events = recorder;
    }

    /// Compares the list that a port now uses with all its earlier lists.
    ///
    /// @param listFile empty if the port has no list
    void onList(String port, String listFile, RevokedCertificates list) {
        nowRevoked.put(port, list.serials());
        RevokedCertificates ever = revoked(port).plus(list);
        unsaved |= !ever.equals(revoked(port));
        Map<String, RevokedCertificates> next = new TreeMap<>(everRevoked);
        next.put(port, ever);
        everRevoked = next;
        Set<BigInteger> lost = new HashSet<>(ever.serials());
        lost.removeAll(list.serials());
        if (!lost.isEmpty()) {
            onLoss(new LostRevocations(port, Revocations.of(listFile, lost)), ever.only(lost));
        } else if (losses.containsKey(port)) {
            LOG.info("the lost revocations are back", "port", port, "path", listFile);
            events.accept(EventKind.REVOCATIONS_BACK, losses.remove(port).describe());
        }
        if (unsaved) {
            unsaved = !file.write(everRevoked);
        }
    }

    private void onLoss(LostRevocations loss, RevokedCertificates lost) {
        if (loss.equals(losses.put(loss.port(), loss))) {
            return;
        }
        int admittedCount = lost.byIssuer().getOrDefault(Issuer.UNKNOWN, Set.of()).size();
        LOG.warn("revocations have disappeared from the list",
                "lost", loss.describe(),
                "serials", loss.lost().serials().stream().limit(MAX_LOGGED_SERIALS).toList(),
                "effect", admittedCount == 0 ? "this member goes on refusing these certificates"
                        : admittedCount + " of these certificates may work again, because an"
                                + " earlier release has recorded them without their issuer",
                "next-step", "install the newest revocation list, and see Keep one working copy in"
                        + " docs/security.md; if the change is intended, run: kvsh auth "
                        + TrustReport.ACCEPT_CALL);
        events.accept(EventKind.REVOCATIONS_LOST, loss.describe());
    }

    /// The present losses, at most one for each port. Any thread; never waits for the file.
    List<LostRevocations> losses() {
        return List.copyOf(losses.values());
    }

    /// Forgets the lost revocations, so that their certificates work again, and returns them.
    ///
    /// @throws KvException if that cannot be saved, because a restart would bring them back
    List<LostRevocations> acceptLosses() {
        List<LostRevocations> accepted = losses();
        Map<String, RevokedCertificates> kept = new TreeMap<>();
        nowRevoked.forEach((port, serials) -> kept.put(port, revoked(port).only(serials)));
        if (!accepted.isEmpty() && !file.write(kept)) {
            throw new KvException(StatusCode.FAILED_PRECONDITION,
                    "kvd: cannot write " + file.path() + "; the member's log says why");
        }
        everRevoked = kept;
        for (LostRevocations loss : accepted) {
            losses.remove(loss.port());
            LOG.warn("an operator has accepted the loss of revocations", "lost", loss.describe());
            events.accept(EventKind.REVOCATION_LOSS_ACCEPTED, loss.describe());
        }
        return accepted;
    }
}
