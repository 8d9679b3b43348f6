package kv.shell.session;

import java.time.Duration;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.LeaseKeepAliveRequest;
import kv.api.pb.etcdserverpb.LeaseKeepAliveResponse;
import kv.api.service.ClientCall;
import kv.api.service.LeaseService;
import kv.api.service.RequestSink;
import kv.client.call.PulledStream;

/// Renews a lease with a stream of its own, so that each renewal can go to another server.
public final class KeepAlive {

    private KeepAlive() {
    }

    /// Renews a lease and waits for the response. May be called by any thread.
    ///
    /// @throws KvException if the server refuses or is unreachable
    public static LeaseKeepAliveResponse once(
            Connection connection, LeaseKeepAliveRequest request, Duration limit) {
        PulledStream<LeaseKeepAliveResponse> stream = new PulledStream<>();
        RequestSink<LeaseKeepAliveRequest> requests = connection.service(LeaseService.class)
                .leaseKeepAlive(connection.signed(ClientCall.within(limit)), stream);
        requests.next(request);
        try {
            LeaseKeepAliveResponse answer = stream.take().orElseThrow(() ->
                    new KvException(StatusCode.UNAVAILABLE, "the server has ended the stream"));
            // Not earlier: etcd's gRPC proxy drops the renewal when the client closes its side.
            requests.halfClosed();
            return answer;
        } catch (InterruptedException e) {
            throw OutageRetry.canceled();
        }
    }
}
