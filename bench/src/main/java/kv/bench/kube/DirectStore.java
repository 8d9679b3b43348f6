package kv.bench.kube;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.LongConsumer;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseGrantResponse;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.service.ClientCall;
import kv.api.service.KvService;
import kv.api.service.LeaseService;
import kv.api.spi.client.ClientTls;
import kv.bench.load.Clients;
import kv.client.call.Caller;

/// Makes the calls of kube-apiserver 1.34. As there, each kind has a connection to every member,
/// and uses them in turn. The keys have a prefix of their own in each run. Thread-safe.
public final class DirectStore implements ObjectStore {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int COMPACT_EVERY_S = 30;
    private static final int EVENTS_PER_LEASE = 1000;
    private static final int EVENT_TTL_S = 3600;
    private static final int LEASE_REUSE_S = 60;

    private final String prefix =
            "/bench/" + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt()) + "/";
    private final Clients clients;
    private final int members;
    private final AtomicIntegerArray calls = new AtomicIntegerArray(Kind.values().length);
    private final Map<Kind, DirectWatch> watches = new EnumMap<>(Kind.class);
    private CompletableFuture<Long> lease;
    private int leaseUses = EVENTS_PER_LEASE;
    private volatile long compactions;
    private volatile long compactAt;

    /// Connects to all endpoints.
    public DirectStore(List<String> endpoints, ClientTls tls) {
        this.members = endpoints.size();
        this.clients = Clients.connect(endpoints, members * Kind.values().length, tls);
    }

    private Caller caller(Kind kind) {
        int member = Math.floorMod(calls.getAndIncrement(kind.ordinal()), members);
        return new Caller(clients.caller(kind.ordinal() * members + member).services(),
                () -> ClientCall.within(TIMEOUT));
    }

    private String folder(Kind kind) {
        return prefix + kind.name().toLowerCase(Locale.ROOT);
    }

    private RangeRequest.Builder all(Kind kind) {
        return RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(folder(kind) + "/"))
                .setRangeEnd(ByteString.copyFromUtf8(folder(kind) + "0"));
    }

    private CompletableFuture<RangeResponse> range(Kind kind, RangeRequest.Builder request) {
        return caller(kind).start(KvService.class, KvService::range, request.build()).future();
    }

    @Override
    public void watch(Kind kind, LongConsumer changes) {
        long revision = range(kind, all(kind).setLimit(1)).join().getHeader().getRevision();
        // Each kind is watched on another member.
        calls.set(kind.ordinal(), kind.ordinal());
        watches.put(kind,
                new DirectWatch(() -> caller(kind), all(kind).build(), revision, changes));
    }

    @Override
    public CompletableFuture<Long> write(Kind kind, long number, long revision) {
        byte[] value = new byte[kind.bytes(number)];
        ThreadLocalRandom.current().nextBytes(value);
        PutRequest.Builder put = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(folder(kind) + "/default/object-" + number))
                .setValue(UnsafeByteOperations.unsafeWrap(value));
        Compare.Builder unchanged = Compare.newBuilder()
                .setTarget(Compare.CompareTarget.MOD).setModRevision(revision);
        return (kind == Kind.EVENTS ? lease() : CompletableFuture.completedFuture(0L))
                .thenCompose(id -> swap(kind, unchanged, put.setLease(id), revision > 0))
                .thenCompose(response -> response.getSucceeded()
                        ? CompletableFuture.completedFuture(response.getHeader().getRevision())
                        : range(kind, RangeRequest.newBuilder().setKey(put.getKey()))
                                .thenApply(found -> -revisions(found)));
    }

    private CompletableFuture<TxnResponse> swap(
            Kind kind, Compare.Builder condition, PutRequest.Builder put, boolean elseGet) {
        TxnRequest.Builder txn = TxnRequest.newBuilder()
                .addCompare(condition.setKey(put.getKey()).setResult(Compare.CompareResult.EQUAL))
                .addSuccess(RequestOp.newBuilder().setRequestPut(put));
        if (elseGet) {
            txn.addFailure(RequestOp.newBuilder()
                    .setRequestRange(RangeRequest.newBuilder().setKey(put.getKey())));
        }
        return caller(kind).start(KvService.class, KvService::txn, txn.build()).future();
    }

    /// Events share a lease for a minute, and up to a thousand of them.
    private synchronized CompletableFuture<Long> lease() {
        if (leaseUses >= EVENTS_PER_LEASE || lease.isCompletedExceptionally()) {
            leaseUses = 0;
            lease = caller(Kind.EVENTS).start(LeaseService.class, LeaseService::leaseGrant,
                    LeaseGrantRequest.newBuilder().setTTL(EVENT_TTL_S + LEASE_REUSE_S).build())
                    .future().thenApply(LeaseGrantResponse::getID);
        }
        leaseUses++;
        return lease;
    }

    private synchronized void retireLease() {
        leaseUses = EVENTS_PER_LEASE;
    }

    @Override
    public CompletableFuture<Long> list(Kind kind) {
        return pages(kind, all(kind).setLimit(PAGE), 0);
    }

    private CompletableFuture<Long> pages(Kind kind, RangeRequest.Builder request, long sum) {
        return range(kind, request).thenCompose(page -> {
            if (!page.getMore()) {
                return CompletableFuture.completedFuture(sum + revisions(page));
            }
            if (request.getRevision() == 0) {
                request.setRevision(page.getHeader().getRevision());
            }
            request.setKey(page.getKvsList().getLast().getKey()
                    .concat(ByteString.copyFrom(new byte[1])));
            return pages(kind, request, sum + revisions(page));
        });
    }

    private static long revisions(RangeResponse response) {
        return response.getKvsList().stream().mapToLong(KeyValue::getModRevision).sum();
    }

    /// Each second has a consistent read from the cache of one kind: a range that finds the current
    /// revision, and a progress request on the watch.
    @Override
    public CompletableFuture<?> tick(long second) {
        Kind kind = Kind.values()[(int) (second % Kind.values().length)];
        watches.get(kind).requestProgress();
        if (second % LEASE_REUSE_S == 0) {
            retireLease();
        }
        CompletableFuture<?> read = range(kind,
                RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(folder(kind))));
        return second % COMPACT_EVERY_S == 0 ? CompletableFuture.allOf(read, compact()) : read;
    }

    /// Notes the compaction in a key, and compacts up to the time of the previous note.
    private CompletableFuture<?> compact() {
        long revision = compactAt;
        PutRequest.Builder note = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(prefix + "compact_rev_key"))
                .setValue(ByteString.copyFromUtf8(Long.toString(revision)));
        Compare.Builder unchanged = Compare.newBuilder()
                .setTarget(Compare.CompareTarget.VERSION).setVersion(compactions);
        return swap(Kind.LEASES, unchanged, note, true).thenCompose(response -> {
            compactAt = response.getHeader().getRevision();
            compactions = response.getSucceeded() ? compactions + 1
                    : response.getResponses(0).getResponseRange().getKvs(0).getVersion();
            return revision == 0 ? CompletableFuture.completedFuture(null)
                    : caller(Kind.LEASES).start(KvService.class, KvService::compact,
                            CompactionRequest.newBuilder().setRevision(revision).build()).future();
        });
    }

    @Override
    public void close() {
        clients.close();
    }
}
