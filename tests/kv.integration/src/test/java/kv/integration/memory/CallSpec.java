package kv.integration.memory;

import com.google.protobuf.Message;
import java.util.List;
import java.util.function.IntFunction;

/// One way to call a gRPC method.
///
/// @param method the method's full name
/// @param user the name of the calling user; empty while authentication is off
/// @param requests the requests of a client, by its number. Client 0 calls alone, and so can send
///     larger requests than the others
/// @param maxResponses the number of responses after which a client cancels an endless stream
/// @param slow whether the responses to a crowd take minutes, so that most clients cancel earlier
/// @param allowedErrorPattern a pattern for the errors of etcd that these requests may get; empty
///     for none
record CallSpec(String method, String user, IntFunction<List<Message>> requests, int maxResponses,
        boolean slow, String allowedErrorPattern) {

    static CallSpec of(String method, String user, IntFunction<Message.Builder> request) {
        return new CallSpec(method, user, client -> List.of(request.apply(client).build()),
                Integer.MAX_VALUE, false, "");
    }

    /// Returns a copy for a stream that the client cancels after `count` responses.
    CallSpec cancelledAfter(int count) {
        return new CallSpec(method, user, requests, count, slow, allowedErrorPattern);
    }

    /// Returns a copy that is marked as slow, for requests that read much of the store.
    CallSpec asSlow() {
        return new CallSpec(method, user, requests, maxResponses, true, allowedErrorPattern);
    }

    /// Returns a copy that allows the errors that match a pattern.
    CallSpec allowingErrors(String pattern) {
        return new CallSpec(method, user, requests, maxResponses, slow, pattern);
    }
}
