package kv.client.call;

import kv.api.KvException;
import kv.api.StatusCode;

/// Recognizes a stream that was canceled, and that can be opened again. Stateless.
public final class Cancellations {

    private Cancellations() {
    }

    /// etcd's gRPC proxy cancels the stream of a slow reader. Older versions give only the text.
    public static boolean isCancellation(KvException failure) {
        return failure.status() == StatusCode.CANCELED
                || failure.getMessage().endsWith("context canceled");
    }
}
