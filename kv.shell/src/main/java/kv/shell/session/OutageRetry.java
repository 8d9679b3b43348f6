package kv.shell.session;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import kv.api.KvException;
import kv.api.StatusCode;

/// Lets long-running commands continue after their member has restarted, hung or lost its quorum.
/// Commands retry only after a first response, so that a wrong endpoint is reported at once.
/// Stateless.
public final class OutageRetry {

    /// The pause between two attempts.
    public static final long RETRY_MS = 500;

    private static final Set<StatusCode> TRANSIENT_STATUSES =
            Set.of(StatusCode.UNAVAILABLE, StatusCode.INTERNAL, StatusCode.DEADLINE_EXCEEDED);

    private OutageRetry() {
    }

    /// Whether a failed call may succeed later, with a new login if there is a user.
    public static boolean isTransient(Connection connection, RuntimeException failure) {
        return switch (failure) {
            case KvException refusal -> TRANSIENT_STATUSES.contains(refusal.status())
                    || refusal.status() == StatusCode.UNAUTHENTICATED
                    && connection.login().isPresent();
            case CommandFailure command -> command.isOutage();
            default -> false;
        };
    }

    /// Repeats a step for as long as it fails with a transient error. The command needs an
    /// [Interrupt].
    ///
    /// @param step must be safe to repeat
    /// @throws KvException with the status `CANCELED` after Ctrl-C
    public static <T> T retry(Connection connection, Supplier<T> step) {
        while (!connection.interrupted()) {
            try {
                return step.get();
            } catch (KvException | CommandFailure failure) {
                if (!isTransient(connection, failure)) {
                    throw failure;
                }
            }
            new CompletableFuture<>().completeOnTimeout(null, RETRY_MS, TimeUnit.MILLISECONDS)
                    .join();
        }
        throw canceled();
    }

    /// Creates the error of a call that Ctrl-C has ended.
    public static KvException canceled() {
        return new KvException(StatusCode.CANCELED, "context canceled");
    }
}
