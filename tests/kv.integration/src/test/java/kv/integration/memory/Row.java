package kv.integration.memory;

import com.google.protobuf.Message;
import java.util.List;
import java.util.function.IntFunction;

/// One way to call a gRPC method.
///
/// @param method the method's full name
/// @param user who calls; empty while there is no authentication
/// @param requests the requests of a client, by its number. Client 0 calls alone, and so can afford
///     more than the others
/// @param responses the number of responses after which a client leaves an endless stream
/// @param slow whether the answers to a crowd take minutes, so that most clients leave earlier
/// @param refusal a pattern for the errors of etcd that these requests may get; empty for none
record Row(String method, String user, IntFunction<List<Message>> requests, int responses,
        boolean slow, String refusal) {

    static Row of(String method, String user, IntFunction<Message.Builder> request) {
        return new Row(method, user, client -> List.of(request.apply(client).build()),
                Integer.MAX_VALUE, false, "");
    }

    /// Returns this row for a stream that a client leaves after some responses.
    Row leftAfter(int count) {
        return new Row(method, user, requests, count, slow, refusal);
    }

    /// Returns this row with requests that read much of the store.
    Row takingLong() {
        return new Row(method, user, requests, responses, true, refusal);
    }

    /// Returns this row with the errors that it may get.
    Row orRefused(String pattern) {
        return new Row(method, user, requests, responses, slow, pattern);
    }
}
