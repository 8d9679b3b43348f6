package kv.daemon.damage;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.service.AwaitedReply;
import kv.api.service.ClientCall;
import kv.api.service.KvService;
import kv.api.service.MaintenanceService;
import kv.api.spi.client.ClientOptions;
import kv.api.spi.client.ClientSession;
import kv.client.file.SnapshotFile;
import kv.member.config.PluginConfig;
import kv.server.Kvd;
import kv.server.assembly.Host;
import kv.server.plugin.PluginCatalog;

/// A single-member cluster in this JVM, with a client connected to it.
public final class LocalServer implements AutoCloseable {

    static final String ANY_PORT = "http://127.0.0.1:0";

    private final CompletableFuture<Failure> failure = new CompletableFuture<>();
    private final Kvd server;
    private final ClientSession session;

    /// Why the member has stopped, with its health and metrics just before it closed its ports.
    record Failure(Throwable cause, boolean healthy, String metrics) {
    }

    /// Starts a member, and waits until it serves.
    ///
    /// @throws kv.server.StartException if the start is refused
    public LocalServer(Path directory, String engine) {
        this(flags(directory, engine));
    }

    public LocalServer(Kvd.Builder flags) {
        server = flags.start(new Observer());
        server.ready().exceptionally(_ -> null).join();
        session = PluginCatalog.open(PluginConfig.STANDARD).client()
                .connect(ClientOptions.to(List.of(url())));
    }

    public static Kvd.Builder flags(Path directory, String engine) {
        return Kvd.builder().flag("data-dir", directory).flag("storage-engine", engine)
                .flag("listen-client-urls", ANY_PORT).flag("advertise-client-urls", ANY_PORT)
                .flag("listen-peer-urls", ANY_PORT).flag("initial-advertise-peer-urls", ANY_PORT)
                .flag("initial-cluster", "default=" + ANY_PORT);
    }

    private String url() {
        return server.clientUrls().getFirst().toString();
    }

    public <S> S service(Class<S> type) {
        return session.services().find(type).orElseThrow();
    }

    /// Makes a call and waits for the response.
    public static <A extends MessageLite> A await(Consumer<AwaitedReply<A>> call) {
        AwaitedReply<A> reply = new AwaitedReply<>();
        call.accept(reply);
        return reply.await();
    }

    public void put(String key, byte[] value) {
        LocalServer.<PutResponse>await(reply -> service(KvService.class).put(
                ClientCall.unlimited(), PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key))
                        .setValue(ByteString.copyFrom(value)).build(), reply));
    }

    /// Describes all keys with their revisions and values, in the order of the keys.
    public List<String> keys() {
        ByteString zero = ByteString.copyFrom(new byte[1]);
        List<String> keys = new ArrayList<>();
        LocalServer.<RangeResponse>await(reply -> service(KvService.class).range(
                ClientCall.unlimited(),
                RangeRequest.newBuilder().setKey(zero).setRangeEnd(zero).build(), reply))
                .getKvsList().forEach(kv -> keys.add(kv.getKey().toStringUtf8() + " "
                        + kv.getModRevision() + " " + kv.getValue().hashCode()));
        return keys;
    }

    void backUp(Path file) throws IOException {
        SnapshotFile.save(
                service(MaintenanceService.class), ClientCall.unlimited(), file, (_, _) -> { });
    }

    /// Waits until the member has stopped by itself.
    Failure failure() {
        return failure.join();
    }

    @Override
    public void close() {
        session.close();
        server.close();
    }

    private final class Observer implements Host {

        private volatile Supplier<CompletableFuture<Void>> probe;

        @Override
        public void onServing(
                URI client, Optional<URI> console, Supplier<CompletableFuture<Void>> read) {
            probe = read;
        }

        @Override
        public void onFailure(Throwable cause) {
            if (probe == null) {
                failure.complete(new Failure(cause, false, ""));
                return;
            }
            failure.completeAsync(() -> new Failure(cause,
                    probe.get().handle((_, failed) -> failed == null).join(),
                    session.page(url(), "/metrics")), Runnable::run);
        }
    }
}
