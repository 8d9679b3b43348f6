package kv.plugin.proxy.grpc.lease;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.LeaseKeepAliveRequest;
import kv.api.pb.etcdserverpb.LeaseKeepAliveResponse;
import kv.api.service.ClientCall;
import kv.api.service.LeaseService;
import kv.api.service.ReplyStream;
import kv.api.service.RequestSink;
import kv.plugin.proxy.grpc.member.Caller;
import kv.plugin.proxy.grpc.member.MemberResponses;
import kv.plugin.proxy.grpc.member.Members;
import kv.plugin.proxy.grpc.member.Refusals;

/// Sends the lease renewals of clients with the same permissions over one stream to a member.
/// Requests for the same lease are combined if no response has arrived yet. If the member fails,
/// pending requests are sent to another member. Confined to the executor.
final class RenewalStream {

    private static final long RETRY_MS = 200;

    private final ScheduledExecutorService thread;
    private final Members members;
    private final Caller caller;
    private final Runnable onUnused;
    private final Map<ReplyStream<LeaseKeepAliveResponse>, Client> clients =
            new IdentityHashMap<>();
    /// The clients that wait for the renewal of a lease, by lease id.
    private final Map<Long, List<Client>> waitingByLease = new HashMap<>();
    private Connection connection;

    private static final class Client {

        private final ReplyStream<LeaseKeepAliveResponse> reply;
        private int pendingCount;
        private boolean halfClosed;

        Client(ReplyStream<LeaseKeepAliveResponse> reply) {
            this.reply = reply;
        }
    }

    /// @param onUnused runs when the last client has left
    RenewalStream(
            ScheduledExecutorService thread, Members members, Caller caller, Runnable onUnused) {
        this.thread = thread;
        this.members = members;
        this.caller = caller;
        this.onUnused = onUnused;
    }

    void join(ReplyStream<LeaseKeepAliveResponse> reply) {
        clients.put(reply, new Client(reply));
    }

    /// Forgets a client and its requests. Does nothing if it has left before.
    void leave(ReplyStream<LeaseKeepAliveResponse> reply) {
        Client client = clients.remove(reply);
        if (client == null) {
            return;
        }
        if (client.pendingCount > 0) {
            waitingByLease.values().forEach(forLease -> forLease.removeIf(client::equals));
            waitingByLease.values().removeIf(List::isEmpty);
        }
        if (clients.isEmpty()) {
            onUnused.run();
            if (connection != null) {
                connection.call.cancel();
                connection = null;
            }
        }
    }

    /// Ends the stream of a client that sends no more requests, as soon as it has all responses.
    void finish(ReplyStream<LeaseKeepAliveResponse> reply) {
        Client client = clients.get(reply);
        if (client != null) {
            client.halfClosed = true;
            if (client.pendingCount == 0) {
                leave(reply);
                reply.complete();
            }
        }
    }

    void renew(long id, ReplyStream<LeaseKeepAliveResponse> reply) {
        Client client = clients.get(reply);
        if (client == null) {
            return;
        }
        client.pendingCount++;
        List<Client> forLease = waitingByLease.computeIfAbsent(id, _ -> new ArrayList<>());
        forLease.add(client);
        if (forLease.size() > 1) {
            return;
        }
        if (connection == null) {
            connect();
        } else {
            connection.send(id);
        }
    }

    private void connect() {
        if (connection == null && !waitingByLease.isEmpty()) {
            connection = new Connection(members.next());
            waitingByLease.keySet().forEach(connection::send);
        }
    }

    private void onResponse(LeaseKeepAliveResponse response) {
        List<Client> forLease = waitingByLease.remove(response.getID());
        for (Client client : forLease == null ? List.<Client>of() : forLease) {
            client.pendingCount--;
            client.reply.next(response);
            if (client.halfClosed) {
                finish(client.reply);
            }
        }
    }

    /// A refusal does not name its lease, so all clients that wait get it.
    private void onFailure(KvException refusal) {
        members.failed(connection.member, refusal);
        connection = null;
        if (Refusals.temporary(refusal)) {
            thread.schedule(this::connect, RETRY_MS, TimeUnit.MILLISECONDS);
            return;
        }
        List<Client> refused =
                waitingByLease.values().stream().flatMap(List::stream).distinct().toList();
        waitingByLease.clear();
        for (Client client : refused) {
            leave(client.reply);
            client.reply.fail(refusal);
        }
    }

    /// A stream of renewals to a member. Its responses need no limit, because they are small and
    /// there is one for each request.
    private final class Connection {

        private final Members.Member member;
        private final ClientCall call = caller.call(Long.MAX_VALUE);
        private final RequestSink<LeaseKeepAliveRequest> requests;

        Connection(Members.Member member) {
            this.member = member;
            this.requests = member.service(LeaseService.class).leaseKeepAlive(call,
                    new MemberResponses<>(response -> executeIfCurrent(() -> onResponse(response)),
                            refusal -> executeIfCurrent(() -> onFailure(refusal))));
        }

        void send(long id) {
            requests.next(LeaseKeepAliveRequest.newBuilder().setID(id).build());
        }

        private void executeIfCurrent(Runnable task) {
            thread.execute(() -> {
                if (connection == this) {
                    task.run();
                }
            });
        }
    }
}
