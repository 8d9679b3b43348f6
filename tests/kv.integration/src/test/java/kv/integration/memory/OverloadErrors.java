package kv.integration.memory;

import io.grpc.Status;

/// Recognizes the errors with which a member protects itself. Stateless.
final class OverloadErrors {

    private OverloadErrors() {
    }

    /// Whether the member is overloaded, so that the client may try again.
    static boolean isBusy(Status status) {
        return text(status).matches(
                "etcdserver: (too many requests|request timed out.*|leader changed|no leader)");
    }

    /// Whether the member says that it has no capacity for a request, its response or its data.
    static boolean isOverCapacity(Status status) {
        return status.getCode() == Status.Code.RESOURCE_EXHAUSTED
                && text(status).startsWith("kvd: ") || text(status).contains("space exceeded");
    }

    static String text(Status status) {
        return String.valueOf(status.getDescription());
    }
}
