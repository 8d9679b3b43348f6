package kv.plugin.proxy.grpc.cluster;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseGrantResponse;
import kv.api.pb.etcdserverpb.LeaseKeepAliveRequest;
import kv.api.pb.etcdserverpb.LeaseKeepAliveResponse;
import kv.api.pb.etcdserverpb.LeaseRevokeRequest;
import kv.api.pb.etcdserverpb.LeaseRevokeResponse;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.service.AwaitedReply;
import kv.api.service.ClientCall;
import kv.api.service.KvService;
import kv.api.service.LeaseService;
import kv.api.service.RequestSink;
import kv.api.service.Services;
import kv.api.spi.program.ProgramLog;
import kv.plugin.proxy.grpc.member.MemberResponses;

/// Keeps the address of this proxy registered in a key with a lease. The lease is renewed three
/// times within its lifetime. If it has expired nevertheless, a new one is granted. Confined to the
/// executor, except for [#close()].
public final class Registration implements AutoCloseable {

    private static final Duration CALL_LIMIT = Duration.ofSeconds(5);
    private static final long RETRY_MS = 1_000;

    private final ScheduledExecutorService thread;
    private final Services services;
    private final String prefix;
    private final ProxyAddress address;
    private final long seconds;
    private final ProgramLog log;
    private long lease;
    private RequestSink<LeaseKeepAliveRequest> renewals;

    /// The content of the registration.
    ///
    /// @param prefix the common prefix of the keys of all proxies
    /// @param host the name of this machine
    /// @param url this proxy's URL for clients
    /// @param seconds time after which the registration of a failed proxy expires
    public record Entry(String prefix, String host, String url, long seconds) {
    }

    /// @param thread runs all tasks of this object
    /// @param services the services of the cluster
    public Registration(ScheduledExecutorService thread, Services services, Entry entry,
            ProgramLog log) {
        this.thread = thread;
        this.services = services;
        this.prefix = entry.prefix();
        this.address = new ProxyAddress(entry.host(), entry.url());
        this.seconds = entry.seconds();
        this.log = log;
    }

    /// Registers the proxy, and registers it again each time the registration has expired.
    public void start() {
        var granted = new AwaitedReply<LeaseGrantResponse>();
        services.find(LeaseService.class).orElseThrow().leaseGrant(ClientCall.within(CALL_LIMIT),
                LeaseGrantRequest.newBuilder().setTTL(seconds).build(), granted);
        granted.future().thenCompose(response -> put(response.getID()).future()
                .thenApply(_ -> response.getID()))
                .whenCompleteAsync((id, failure) -> {
                    if (failure == null) {
                        registered(id);
                    } else {
                        log.warn("failed to create a session", "error", failure);
                        thread.schedule(this::start, RETRY_MS, TimeUnit.MILLISECONDS);
                    }
                }, thread);
    }

    private AwaitedReply<PutResponse> put(long id) {
        var stored = new AwaitedReply<PutResponse>();
        services.find(KvService.class).orElseThrow().put(ClientCall.within(CALL_LIMIT),
                PutRequest.newBuilder().setLease(id)
                        .setKey(ByteString.copyFromUtf8(prefix + "/" + address.url()))
                        .setValue(address.encode()).build(), stored);
        return stored;
    }

    private void registered(long id) {
        lease = id;
        log.info("registered session with lease", "addr", address.url(), "lease-ttl", seconds);
        renewals = services.find(LeaseService.class).orElseThrow().leaseKeepAlive(
                ClientCall.unlimited(), new MemberResponses<>(this::renewed, this::notRenewed));
        renew(id);
    }

    private void renew(long id) {
        if (lease == id) {
            renewals.next(LeaseKeepAliveRequest.newBuilder().setID(id).build());
            thread.schedule(() -> renew(id), seconds * 1_000 / 3, TimeUnit.MILLISECONDS);
        }
    }

    private void expired() {
        lease = 0;
        log.warn("session expired; possible network partition or server restart");
        start();
    }

    /// Removes the registration immediately, so that clients no longer connect to this proxy.
    @Override
    public void close() {
        if (lease != 0) {
            var revoked = new AwaitedReply<LeaseRevokeResponse>();
            services.find(LeaseService.class).orElseThrow().leaseRevoke(
                    ClientCall.within(Duration.ofSeconds(1)),
                    LeaseRevokeRequest.newBuilder().setID(lease).build(), revoked);
            try {
                revoked.await();
            } catch (KvException e) {
                log.warn("cannot revoke the lease of the registration", "error", e);
            }
        }
    }

    private void renewed(LeaseKeepAliveResponse response) {
        thread.execute(() -> {
            if (response.getTTL() <= 0 && response.getID() == lease) {
                expired();
            }
        });
    }

    private void notRenewed(KvException refusal) {
        log.warn("cannot renew the lease of the registration", "error", refusal);
    }
}
