package kv.simulation.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.MemberAddRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.spi.backup.BackupTarget;
import kv.api.spi.backup.StoredObject;
import kv.api.spi.backup.UnreadableObject;
import kv.member.RunningMember;
import kv.member.backup.BackupWriter;
import kv.member.cluster.peer.Network;
import kv.member.loop.Wakeup;
import kv.simulation.backup.MapTarget;
import kv.store.engine.CompactionDigest;
import kv.transport.peer.PeerEvents;
import kv.transport.peer.PeerIdentity;
import kv.transport.peer.PeerLinks;
import kv.transport.peer.client.PeerAnswer;
import kv.transport.peer.client.PeerRequest;

/// A simulated member with a continuous backup, whose target fails as a test directs.
final class BackedUpMember implements BackupTarget, Network {

    private static final int MAX_TURNS = 20_000;
    private static final long SEGMENT_BYTES = 16_000;

    final SimulatedMember world;
    final MemberUsers users;
    BackupWriter writer;
    /// Matches the names of the objects whose writes the target refuses.
    Predicate<String> refusedNames = _ -> false;
    boolean targetUnreachable;
    /// Sees each request before the target does, and may delay or fail it.
    RequestHook beforeRequest = (_, _) -> { };
    /// Whether reads fail because the objects need an encryption key.
    boolean encrypted;
    /// Runs while a snapshot is being stored.
    Runnable duringSnapshot = () -> { };
    /// The compaction digests that the other members report.
    List<CompactionDigest> digestsOfOthers = List.of();

    private final MapTarget stored;
    private final ArrayDeque<Runnable> jobs = new ArrayDeque<>();

    enum Request { WRITE, READ, LIST, DELETE }

    interface RequestHook {
        void run(Request request, String name) throws IOException;
    }

    /// @param startsAfter the time on the member's clock at its start
    BackedUpMember(MapTarget stored, Duration startsAfter, String... flags) throws Exception {
        this.stored = stored;
        List<String> all = new ArrayList<>(List.of(
                "--backup-url=simulated:/", "--snapshot-count=5", "--snapshot-catchup-entries=5"));
        all.addAll(List.of(flags));
        world = new SimulatedMember(1, all.toArray(String[]::new));
        world.useSegmentsOf(SEGMENT_BYTES);
        world.rest(startsAfter.toNanos());
        users = new MemberUsers(world);
        start();
    }

    void start() throws Exception {
        jobs.clear();
        world.start(SimulatedMember.memory(), this);
        writer = world.member().backUpTo(this, jobs::add, Wakeup.NONE);
        users.connect();
        world.awaitReady();
    }

    void turn() {
        world.turn();
        writer.doWork(world.nowNs());
        if (!jobs.isEmpty()) {
            jobs.poll().run();
        }
    }

    void await(BooleanSupplier condition) {
        for (int turn = 0; turn < MAX_TURNS && !condition.getAsBoolean(); turn++) {
            turn();
        }
        assertTrue(condition.getAsBoolean(), () -> writer.metrics().report().toString());
    }

    void awaitBackup() {
        await(() -> writer.metrics().revision() == revision());
    }

    /// Advances the clock by `time` at once, and then runs the member turn by turn for ten seconds.
    void advanceTime(Duration time) {
        world.rest(time.toNanos());
        long endNs = world.nowNs() + Duration.ofSeconds(10).toNanos();
        await(() -> world.nowNs() >= endNs);
    }

    long revision() {
        return world.member().state().store().view().revision();
    }

    void put(int count, int valueBytes) {
        try {
            for (int i = 0; i < count; i++) {
                long before = revision();
                users.call("etcdserverpb.KV/Put", PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("k" + revision()))
                        .setValue(ByteString.copyFrom(new byte[valueBytes])).build(), "");
                turn();
                await(() -> revision() > before); // the call may have timed out
            }
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    /// Compacts all history, and returns the member's digest of it.
    CompactionDigest compact() throws Exception {
        long revision = revision();
        users.call("etcdserverpb.KV/Compact",
                CompactionRequest.newBuilder().setRevision(revision).build(), "");
        var hashes = world.member().state().store().committer().hashes();
        await(() -> hashes.digest(revision).isPresent());
        return hashes.digest(revision).orElseThrow();
    }

    void addLearner(String url) throws Exception {
        assertEquals("", users.call("etcdserverpb.Cluster/MemberAdd",
                MemberAddRequest.newBuilder().addPeerURLs(url).setIsLearner(true).build(), ""));
    }

    @Override
    public PeerLinks links(PeerIdentity self, PeerEvents events) {
        return Network.NONE.links(self, events);
    }

    @Override
    public CompletableFuture<PeerAnswer> ask(PeerRequest request) {
        String rows = digestsOfOthers.stream().map(digest -> List.of(
                digest.value(), digest.compactRevision(), digest.revision()))
                .toList().toString();
        return !request.path().equals(RunningMember.DIGESTS_PATH) ? Network.NONE.ask(request)
                : CompletableFuture.completedFuture(PeerAnswer.of(200, Map.of(),
                        rows.getBytes(StandardCharsets.UTF_8)));
    }

    private MapTarget reachableTarget(Request request, String name) throws IOException {
        beforeRequest.run(request, name);
        if (targetUnreachable) {
            throw new IOException("no route");
        }
        return stored;
    }

    @Override
    public void write(String name, Content content) throws IOException {
        if (refusedNames.test(name)) {
            throw new IOException("no space");
        }
        if (name.endsWith(".db.lz4")) {
            assertTrue(content.estimatedBytes() > 0, "a snapshot has an estimate of its size");
            duringSnapshot.run();
        }
        reachableTarget(Request.WRITE, name).write(name, content);
    }

    @Override
    public InputStream read(String name) throws IOException {
        if (encrypted && stored.objects().get(name).length > 0) {
            throw new UnreadableObject(name + " is encrypted");
        }
        return reachableTarget(Request.READ, name).read(name);
    }

    @Override
    public List<StoredObject> list(String prefix, String after, int limit) throws IOException {
        return reachableTarget(Request.LIST, prefix).list(prefix, after, limit);
    }

    @Override
    public void delete(String name) throws IOException {
        reachableTarget(Request.DELETE, name).delete(name);
    }
}
