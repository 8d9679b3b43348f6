package kv.shell.command;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.LeaseKeepAliveRequest;
import kv.api.pb.etcdserverpb.LeaseKeepAliveResponse;
import kv.shell.render.Format;
import kv.shell.session.CommandFailure;
import kv.shell.session.Connection;
import kv.shell.session.KeepAlive;
import kv.shell.session.OutageRetry;

/// Renews a lease whenever a third of its TTL has passed, like etcd's client, and prints each
/// response. After the first one, it survives the loss of the server. An instance renews one lease.
final class LeaseRenewal {

    private static final int SHARE = 3;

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
                if (!OutageRetry.isTransient(connection, failure) || failingMs > ttl.toMillis()) {
                    throw failure;
                }
                connection.forgetToken();
                pauseMs = OutageRetry.RETRY_MS;
            }
        }
        return ttl.isPositive();
    }

    /// Returns the new TTL, which is not positive if the lease has expired.
    private Duration renew() {
        LeaseKeepAliveResponse answer =
                KeepAlive.once(connection, request, connection.timeout().limit());
        if (answer.getTTL() > 0) {
            format.keptAlive(answer);
            kvsh.out().flush();
        }
        return Duration.ofSeconds(answer.getTTL());
    }
}
