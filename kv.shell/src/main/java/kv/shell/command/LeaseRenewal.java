package kv.shell.command;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.LeaseKeepAliveRequest;
import kv.api.pb.etcdserverpb.LeaseKeepAliveResponse;
import kv.shell.render.Format;
import kv.shell.session.CommandFailure;
import kv.shell.session.Connection;
import kv.shell.session.KeepAlive;

/// Renews a lease whenever a third of its TTL has passed, like etcd's client, and prints each
/// response. After the first one, it survives the loss of the server. An instance renews one lease.
final class LeaseRenewal {

    private static final int SHARE = 3;
    private static final long RETRY_MS = 500;
    private static final Duration LIMIT = Duration.ofSeconds(5);
    private static final Set<StatusCode> PASSING = Set.of(StatusCode.UNAVAILABLE,
            StatusCode.INTERNAL, StatusCode.DEADLINE_EXCEEDED, StatusCode.UNAUTHENTICATED);

    private final Kvsh kvsh;
    private final Format format;
    private final Connection connection;
    private final LeaseKeepAliveRequest request;

    LeaseRenewal(Kvsh kvsh, long id) {
        this.kvsh = kvsh;
        this.format = kvsh.format();
        this.connection = kvsh.connection();
        this.request = LeaseKeepAliveRequest.newBuilder().setID(id).build();
    }

    /// Renews until the lease expires or the user presses Ctrl-C.
    ///
    /// @param once whether to renew the lease only once
    /// @return false if the lease has expired
    boolean keep(boolean once) {
        CompletableFuture<Boolean> goOn = new CompletableFuture<>();
        connection.open().onCancel(() -> goOn.complete(false));
        Duration ttl = renew();
        long failingMs = 0;
        long pauseMs = ttl.toMillis() / SHARE;
        while (ttl.isPositive() && !once
                && goOn.copy().completeOnTimeout(true, pauseMs, TimeUnit.MILLISECONDS).join()) {
            try {
                ttl = renew();
                failingMs = 0;
                pauseMs = ttl.toMillis() / SHARE;
            } catch (KvException | CommandFailure failure) {
                failingMs += pauseMs;
                if (!mayPass(failure) || failingMs > ttl.toMillis()) {
                    throw failure;
                }
                connection.forgetToken();
                pauseMs = RETRY_MS;
            }
        }
        return ttl.isPositive();
    }

    private boolean mayPass(RuntimeException failure) {
        return failure instanceof KvException refusal ? PASSING.contains(refusal.status())
                : connection.login().isPresent();
    }

    /// Returns the new TTL, which is not positive if the lease has expired.
    private Duration renew() {
        LeaseKeepAliveResponse answer = KeepAlive.once(connection, request, LIMIT);
        if (answer.getTTL() > 0) {
            format.keptAlive(answer);
            kvsh.out().flush();
        }
        return Duration.ofSeconds(answer.getTTL());
    }
}
