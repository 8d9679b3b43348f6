package kv.plugin.protocol.grpc.client;

import io.grpc.Status;
import java.nio.channels.ClosedChannelException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.plugin.protocol.grpc.wire.Refusals;
import kv.transport.tls.TlsFailures;

/// Converts failed calls to exceptions with the texts of etcd's own client. Stateless.
final class Failures {

    /// The error at a port that serves something else, such as the console or the peers.
    static final String NO_GRPC =
            "this port serves no gRPC: use the client port, which is 2379 by default";

    /// Part of gRPC's error text if the server does not speak HTTP/2.
    private static final String NOT_GRPC = "http2 exception";
    /// Netty's error text for a failed connection: the reason is between the name of a function
    /// with a number, and an address.
    private static final Pattern NATIVE =
            Pattern.compile("\\w+\\(\\.\\.\\) failed with error\\(-?\\d+\\): ([^:]+).*");

    private Failures() {
    }

    static KvException of(Status status) {
        if (status.getCode() == Status.Code.UNAVAILABLE
                && status.getCause() instanceof KvException diagnosed) {
            return diagnosed; // from HandshakeDiagnosis
        }
        if (status.getCause() instanceof OutOfMemoryError) {
            return new KvException(StatusCode.RESOURCE_EXHAUSTED, "the response does not fit into"
                    + " the client's memory: ask for fewer keys at once, or raise Java's -Xmx"
                    + " (for kvsh, in KVSH_JVM_OPTS)");
        }
        KvException failure = byCode(status);
        if (!failure.getMessage().isEmpty()) {
            return failure;
        }
        return new KvException(failure.status(), "the call failed with the status "
                + status.getCode() + (status.getCause() == null ? "" : ": " + reason(status)));
    }

    /// Like [#of], but restores the status of a member's error, which etcd's gRPC proxy replaces
    /// with `UNKNOWN`. For locks and elections the member itself sends `UNKNOWN`, so that stays.
    static KvException ofMethod(String fullName, Status status) {
        if (status.getCode() != Status.Code.UNKNOWN || !fullName.contains("etcdserverpb.")) {
            return of(status);
        }
        return Stream.of(ErrorCode.values())
                .filter(code -> code.text().equals(status.getDescription()))
                .findFirst().map(KvException::new).orElseGet(() -> of(status));
    }

    private static KvException byCode(Status status) {
        return switch (status.getCode()) {
            case DEADLINE_EXCEEDED -> saidByServer(status)
                    ? Refusals.refusal(status)
                    : new KvException(StatusCode.DEADLINE_EXCEEDED, "context deadline exceeded");
            case UNAVAILABLE -> status.getCause() == null
                    ? Refusals.refusal(status)
                    : new KvException(StatusCode.UNAVAILABLE,
                            TlsFailures.reason(status.getCause())
                                    .map(text -> text.contains("tls: ") ? text : "tls: " + text)
                                    .orElseGet(() -> "connection error: " + reason(status)));
            // gRPC reports this status for a call whose connection has ended.
            case UNKNOWN -> status.getCause() instanceof ClosedChannelException
                    ? new KvException(StatusCode.UNAVAILABLE, "connection error: closed")
                    : Refusals.refusal(status);
            case INTERNAL -> NOT_GRPC.equals(status.getDescription())
                    ? new KvException(StatusCode.UNAVAILABLE, NO_GRPC)
                    : Refusals.refusal(status);
            default -> Refusals.refusal(status);
        };
    }

    /// Whether another member may serve the call. After a timeout it would only wait as long again.
    static boolean isOfOneMember(Status status) {
        KvException failure = of(status);
        return failure.status() == StatusCode.UNAVAILABLE
                && !failure.getMessage().startsWith("etcdserver: request timed out");
    }

    private static boolean saidByServer(Status status) {
        String text = status.getDescription();
        return text != null && text.startsWith("etcdserver: ");
    }

    private static String reason(Status status) {
        String text = status.getCause().getMessage();
        if (text == null) {
            return status.getCause().getClass().getSimpleName();
        }
        Matcher failed = NATIVE.matcher(text);
        return failed.matches() ? failed.group(1).toLowerCase(Locale.ROOT) : text;
    }
}
