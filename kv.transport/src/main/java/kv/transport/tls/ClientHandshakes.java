package kv.transport.tls;

import io.netty.channel.Channel;
import io.netty.handler.ssl.NotSslRecordException;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Remembers which certificates the clients of one port use, and whose handshakes keep failing.
/// Works only when a connection opens or closes. Refused clients have a table of their own, so a
/// stranger cannot displace an admitted client. Thread-safe.
public final class ClientHandshakes {

    static final int MAX_USES = 256;
    static final int MAX_FAILING_ADDRESSES = 64;
    static final int MAX_TEXT_LENGTH = 300;

    /// Long enough for a daily job.
    private static final Duration USE_RETENTION = Duration.ofHours(25);
    /// Longer than the two minutes that gRPC's clients wait at most between attempts.
    private static final Duration FAILURE_RETENTION = Duration.ofMinutes(3);
    /// A port scan or a mistyped command is over sooner.
    private static final Duration MIN_FAILURE_PERIOD = Duration.ofMinutes(1);
    private static final int MIN_FAILURE_COUNT = 3;

    private final InstantSource clock;
    private final Map<UseKey, UseState> uses = new HashMap<>();
    private final Map<String, Failures> failuresByAddress = new HashMap<>();

    /// The use of one certificate from one address.
    ///
    /// @param name the common name, or else the subject; short and printable
    /// @param renewalDue whether the certificate should have been replaced by now
    /// @param connections the number of open connections
    public record Use(String name, String address, Instant expiry, boolean renewalDue,
            Instant firstHandshake, Instant lastHandshake, int connections) {
    }

    /// A series of failed handshakes from one address.
    ///
    /// @param reason why the last handshake failed; short and printable
    public record Failures(String address, String reason, long count, Instant first, Instant last) {
    }

    private record UseKey(String name, String address, Instant expiry, Instant renewalTime) {
    }

    private static final class UseState {
        private final UseKey key;
        private final Instant firstHandshake;
        private Instant lastHandshake;
        private Instant lastSeen;
        private int connections;

        UseState(UseKey key, Instant now) {
            this.key = key;
            firstHandshake = now;
        }

        /// The earliest time at which this use may cause a warning.
        Instant warningTime(Instant now) {
            return connections > 0 || now.isAfter(key.renewalTime) ? key.renewalTime : Instant.MAX;
        }

        Use snapshot(Instant now) {
            return new Use(key.name, key.address, key.expiry, now.isAfter(key.renewalTime),
                    firstHandshake, lastHandshake, connections);
        }
    }

    /// Creates empty tables.
    public ClientHandshakes(InstantSource clock) {
        this.clock = clock;
    }

    /// The uses with an open connection, or with a connection in the last 25 hours.
    public synchronized List<Use> uses() {
        Instant now = clock.instant();
        forgetOldUses(now);
        return uses.values().stream().map(use -> use.snapshot(now)).toList();
    }

    /// The series of failures that have lasted for a minute, and have not ended.
    public synchronized List<Failures> lastingFailures() {
        forgetOldFailures(clock.instant());
        return failuresByAddress.values().stream().filter(ClientHandshakes::isLasting).toList();
    }

    private static boolean isLasting(Failures series) {
        return series.count >= MIN_FAILURE_COUNT
                && !series.last.isBefore(series.first.plus(MIN_FAILURE_PERIOD));
    }

    void onAdmitted(Channel connection, X509Certificate certificate) {
        if (RenewalPolicy.belongsToMember(certificate)) {
            return;
        }
        String name = TlsNames.common(certificate)
                .orElseGet(() -> certificate.getSubjectX500Principal().getName());
        UseState use = open(new UseKey(printable(name), address(connection),
                certificate.getNotAfter().toInstant(), RenewalPolicy.renewalTime(certificate)));
        connection.closeFuture().addListener(closed -> onClosed(use));
    }

    private synchronized UseState open(UseKey key) {
        Instant now = clock.instant();
        UseState use = uses.computeIfAbsent(key, absent -> new UseState(key, now));
        use.connections++;
        use.lastHandshake = now;
        use.lastSeen = now;
        if (uses.size() > MAX_USES) {
            forgetOldUses(now);
            forgetUsesReplacedBy(key);
        }
        if (uses.size() > MAX_USES) {
            UseState leastUrgent = Collections.max(uses.values(),
                    Comparator.comparing((UseState other) -> other.warningTime(now))
                            .thenComparing(other -> other.lastSeen, Comparator.reverseOrder()));
            uses.remove(leastUrgent.key);
        }
        return use;
    }

    private synchronized void onClosed(UseState use) {
        use.connections--;
        use.lastSeen = clock.instant();
    }

    private void forgetOldUses(Instant now) {
        Instant limit = now.minus(USE_RETENTION);
        uses.values().removeIf(use -> use.connections == 0 && use.lastSeen.isBefore(limit));
    }

    /// A job in ever new pods fills the table with its old certificate. The renewed certificate
    /// is the least urgent, so it would be dropped, and the warning would stay.
    private void forgetUsesReplacedBy(UseKey renewed) {
        uses.values().removeIf(use -> use.connections == 0 && use.key.name.equals(renewed.name)
                && use.key.expiry.isBefore(renewed.expiry));
    }

    /// Ignores probes, which close the connection, stay silent, or do not speak TLS.
    void onFailed(Channel connection, Throwable cause) {
        boolean refused = TlsFailures.refusedCertificate(cause) || TlsFailures.refused(cause);
        if (refused && !(cause instanceof NotSslRecordException)) {
            countFailure(address(connection), printable(TlsFailures.text(cause)));
        }
    }

    private synchronized void countFailure(String address, String reason) {
        Instant now = clock.instant();
        forgetOldFailures(now);
        Failures before = failuresByAddress.remove(address);
        if (before == null) {
            before = new Failures(address, reason, 0, now, now);
        }
        if (failuresByAddress.size() == MAX_FAILING_ADDRESSES) {
            Failures rarest = Collections.min(
                    failuresByAddress.values(), Comparator.comparingLong(Failures::count));
            failuresByAddress.remove(rarest.address);
        }
        failuresByAddress.put(
                address, new Failures(address, reason, before.count + 1, before.first, now));
    }

    private void forgetOldFailures(Instant now) {
        Instant limit = now.minus(FAILURE_RETENTION);
        failuresByAddress.values().removeIf(series -> series.last.isBefore(limit));
    }

    private static String address(Channel connection) {
        if (connection.remoteAddress() instanceof InetSocketAddress remote) {
            return remote.isUnresolved()
                    ? remote.getHostString() : remote.getAddress().getHostAddress();
        }
        return "a local socket";
    }

    /// The client chooses this text, and an operator's terminal shows it.
    private static String printable(String text) {
        var shown = new StringBuilder();
        for (int character : text.codePoints().limit(MAX_TEXT_LENGTH).toArray()) {
            shown.appendCodePoint(switch (Character.getType(character)) {
                case Character.CONTROL, Character.FORMAT, Character.LINE_SEPARATOR,
                        Character.PARAGRAPH_SEPARATOR -> '?';
                default -> character;
            });
        }
        return shown.toString();
    }
}
