package kv.bench.overload;

import io.grpc.Status;
import java.util.Objects;

/// How an attempt has ended.
enum Outcome {
    ANSWER, REFUSAL, TIMEOUT, ERROR;

    /// @param failure null if the call has succeeded
    static Outcome of(Throwable failure) {
        if (failure == null) {
            return ANSWER;
        }
        Status status = Status.fromThrowable(failure);
        String text = Objects.toString(status.getDescription(), "");
        if (text.contains("too many requests")) {
            return REFUSAL;
        }
        // A server may notice the deadline first. It then answers with a text, or resets the
        // stream, which nothing else does in this load.
        return status.getCode() == Status.Code.DEADLINE_EXCEEDED
                || status.getCode() == Status.Code.CANCELLED
                || text.contains("request timed out") || text.contains("deadline exceeded")
                ? TIMEOUT : ERROR;
    }
}
