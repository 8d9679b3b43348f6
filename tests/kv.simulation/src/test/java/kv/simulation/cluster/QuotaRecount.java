package kv.simulation.cluster;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.report.QuotasReport;
import kv.api.service.KvService;
import kv.member.Member;
import kv.member.quota.QuotasCall;
import kv.simulation.checker.Model;
import kv.store.mvcc.LiveKeyChecksums;

/// Changes quotas and deletes ranges during a [Simulation], and compares each member's usage with a
/// plain recount of the model. Confined to the simulation's thread.
final class QuotaRecount {
    private static final String DEFINITIONS = "_kvd/quotas/";
    /// The prefixes of plain keys, of leased keys and of transactions, and two that overlap them.
    private static final List<String> PREFIXES = List.of("k", "l", "t", "k1", "t0");
    private static final long CHECK_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final int CHECKS_PER_WRITE = 10;

    private final Cluster cluster;
    private final SplittableRandom random;
    private final Caller caller;
    private final Map<Member, LiveKeyChecksums> firstChecksums = new HashMap<>();
    private long tickCount;
    private long checksAfterSnapshots;

    QuotaRecount(Cluster cluster) {
        this.cluster = cluster;
        random = cluster.world().random().split();
        caller = new Caller(cluster);
        tick();
    }

    /// How often the quotas of a member that had installed a snapshot were compared.
    long checksAfterSnapshots() {
        return checksAfterSnapshots;
    }

    private void tick() {
        cluster.up().forEach(this::check);
        tickCount++;
        Machine machine = cluster.anyUp(random);
        boolean faults =
                tickCount * CHECK_NS < TimeUnit.SECONDS.toNanos(cluster.settings().seconds());
        if (faults && machine != null && tickCount % CHECKS_PER_WRITE == 0) {
            TxnRequest request = randomWrite();
            caller.call(machine, (services, call, reply) ->
                    services.find(KvService.class).orElseThrow().txn(call, request, reply),
                    Caller.Outcome.of((TxnResponse _) -> { }, () -> { }));
        }
        cluster.world().timeline().after(CHECK_NS, this::tick);
    }

    private TxnRequest randomWrite() {
        String definition = DEFINITIONS + PREFIXES.get(random.nextInt(PREFIXES.size()));
        RequestOp.Builder operation = RequestOp.newBuilder();
        switch (random.nextInt(8)) {
            case 0 -> operation.getRequestDeleteRangeBuilder().setKey(utf8(definition));
            case 1, 2 -> operation.getRequestDeleteRangeBuilder()
                    .setKey(utf8("k" + random.nextInt(4))).setRangeEnd(utf8("k9"));
            // The model requires that no value is written twice.
            default -> operation.getRequestPutBuilder().setKey(utf8(definition))
                    .setValue(utf8("{\"keys\":5,\"bytes\":" + tickCount + "}"));
        }
        return TxnRequest.newBuilder().addSuccess(operation).build();
    }

    private void check(Machine machine) {
        Member member = machine.running().member();
        QuotasReport report = new QuotasCall(member.state().store()).answer(null, "");
        if (report.counting()) {
            return;
        }
        Map<String, List<Long>> reported = new TreeMap<>();
        for (QuotasReport.Usage usage : report.quotas()) {
            reported.put(usage.prefix(), List.of(usage.usedKeys(), usage.usedBytes()));
        }
        Map<String, List<Long>> expected = recount(report.revision());
        cluster.world().invariants().require(expected.equals(reported), "usage of quotas",
                () -> "m" + machine.number() + " reports " + reported + ", not " + expected);
        // A snapshot replaces the object with the checksums.
        LiveKeyChecksums checksums = member.state().store().liveKeyChecksums();
        LiveKeyChecksums first = firstChecksums.computeIfAbsent(member, _ -> checksums);
        if (!expected.isEmpty() && checksums != first) {
            checksAfterSnapshots++;
        }
    }

    private Map<String, List<Long>> recount(long revision) {
        List<Model.Version> live =
                new ArrayList<>(cluster.checkers().committedLog().model().all(revision).values());
        live.sort(Comparator.comparingLong(Model.Version::created));
        Map<String, List<Long>> usage = new TreeMap<>();
        for (Model.Version definition : under(DEFINITIONS, live)) {
            String prefix = definition.key().toStringUtf8().substring(DEFINITIONS.length());
            if (usage.keySet().stream()
                    .noneMatch(older -> older.startsWith(prefix) || prefix.startsWith(older))) {
                List<Model.Version> keys = under(prefix, live);
                usage.put(prefix, List.of((long) keys.size(), keys.stream()
                        .mapToLong(one -> one.key().size() + one.value().size()).sum()));
            }
        }
        return usage;
    }

    private static List<Model.Version> under(String prefix, List<Model.Version> all) {
        return all.stream().filter(one -> one.key().startsWith(utf8(prefix))).toList();
    }

    private static ByteString utf8(String text) {
        return ByteString.copyFromUtf8(text);
    }
}
