package kv.plugin.proxy.grpc.member;

import java.util.regex.Pattern;
import kv.api.KvException;
import kv.api.StatusCode;

/// Classifies the errors of calls to members. Stateless.
public final class Refusals {

    /// Error texts of calls whose connection was never established, so that nothing was sent.
    /// The system reports a timeout or a missing route also for an open connection, so only Netty's
    /// own timeout counts.
    private static final Pattern NOT_CONNECTED =
            Pattern.compile("[Cc]onnection refused|connection timed out after|no such host");

    private Refusals() {
    }

    /// Whether the same call may succeed later, or at another member.
    public static boolean temporary(KvException refusal) {
        return switch (refusal.status()) {
            case UNAVAILABLE, INTERNAL, CANCELED, DEADLINE_EXCEEDED -> true;
            default -> false;
        };
    }

    /// Whether the connection has failed, and not the request itself.
    static boolean unreachable(KvException refusal) {
        return refusal.status() == StatusCode.UNAVAILABLE
                && !refusal.getMessage().startsWith("etcdserver: ");
    }

    /// Whether the request was certainly not sent.
    static boolean notSent(KvException refusal) {
        return unreachable(refusal) && NOT_CONNECTED.matcher(refusal.getMessage()).find();
    }
}
