package kv.recipes;

import io.etcd.jetcd.common.exception.ClosedClientException;
import io.etcd.jetcd.common.exception.ErrorCode;
import io.etcd.jetcd.common.exception.EtcdException;
import io.etcd.jetcd.common.exception.EtcdExceptionFactory;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import java.lang.System.Logger.Level;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.regex.Pattern;

/// Tells what the failure of a request means. Stateless.
final class Failures {

    private static final Set<ErrorCode> OUTAGES = EnumSet.of(ErrorCode.UNAVAILABLE,
            ErrorCode.DEADLINE_EXCEEDED, ErrorCode.CANCELLED, ErrorCode.UNKNOWN,
            ErrorCode.INTERNAL, ErrorCode.ABORTED);
    private static final Pattern TURNED_AWAY = Pattern.compile("no leader|too many requests"
            + "|is limited to|not supported for learner|invalid auth token|auth store is old"
            + "|serves no data");

    private Failures() {
    }

    /// Converts any failure of jetcd. The innermost status counts, because jetcd reports a login
    /// that has reached no member as `UNAUTHENTICATED`.
    static EtcdException of(Throwable failure) {
        ErrorCode code = ErrorCode.UNKNOWN;
        String message = failure.toString();
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof ClosedClientException
                    || cause instanceof RejectedExecutionException
                    || String.valueOf(cause.getMessage()).contains("Channel shutdown")) {
                return new ClosedClientException("the jetcd client is closed");
            } else if (cause instanceof LinkageError) {
                return EtcdExceptionFactory.newEtcdException(ErrorCode.FAILED_PRECONDITION,
                        "the versions of jetcd's libraries do not fit: " + cause, failure);
            } else if (cause instanceof EtcdException known) {
                code = known.getErrorCode();
                message = String.valueOf(known.getMessage());
            } else if (cause instanceof StatusException
                    || cause instanceof StatusRuntimeException) {
                Status status = Status.fromThrowable(cause);
                code = ErrorCode.valueOf(status.getCode().name());
                message = Objects.toString(status.getDescription(), code.name());
            }
        }
        return EtcdExceptionFactory.newEtcdException(code, message, failure);
    }

    /// Whether the request was not applied, and another try may succeed.
    static boolean isTurnedAway(EtcdException failure) {
        return TURNED_AWAY.matcher(failure.getMessage()).find();
    }

    /// Whether the request may have been applied, or may still be.
    static boolean hasUnknownOutcome(EtcdException failure) {
        return OUTAGES.contains(failure.getErrorCode()) && !isTurnedAway(failure)
                || failure instanceof ClosedClientException
                || failure.getMessage().matches("(?s).*(database space exceeded|exceeds maximum"
                        + " size).*");
    }

    /// Whether another try may succeed without anybody's help.
    static boolean isPassing(EtcdException failure) {
        return !(failure instanceof ClosedClientException)
                && (OUTAGES.contains(failure.getErrorCode()) || isTurnedAway(failure));
    }

    /// Logs a refusal of work in the background, and returns whether the work can go on.
    static boolean report(String work, EtcdException refusal) {
        boolean canGoOn = !(refusal instanceof ClosedClientException);
        Loop.LOG.log(Level.WARNING, work + (canGoOn ? " tries again: " : " has ended: ")
                + refusal.getMessage());
        return canGoOn;
    }
}
