package kv.daemon.rehearsal;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageReads;
import kv.api.text.SizeText;
import kv.daemon.backup.output.ProgressLines;
import kv.daemon.offline.ExportedDatabase;
import kv.member.cluster.version.ApplyDeviation.Feature;
import kv.member.cluster.version.ApplyRules;
import kv.member.cluster.version.ReportedProgram;
import kv.member.loop.Clock;
import kv.member.offline.EngineReplay;
import kv.member.offline.takeover.TakeoverPreview;
import kv.member.storage.LoadedSnapshot;
import kv.raft.model.SnapshotMeta;
import kv.store.bolt.BoltFile;
import kv.store.bolt.BoltRows;
import kv.store.bolt.EngineLoader;
import kv.store.engine.KvHash;
import kv.store.file.DiskFiles;
import kv.store.memory.MemoryPlan;
import kv.store.memory.MemoryShare;
import kv.store.mvcc.MvccOptions;
import kv.store.mvcc.StateSnapshot;
import kv.store.wal.EncodedEntry;
import kv.store.wal.WalPosition;
import kv.transport.peer.PeerVersion;

/// The steps of a rehearsal, each of which adds its lines to the report. Used once.
final class Rehearsal {

    private static final PeerVersion FIRST_WITHOUT_V2_KEYS = new PeerVersion(3, 6);

    private final StorageEngine engine;
    private final WorkDirectory work;
    private final EtcdOptions etcd;
    private final PrintStream out;
    private final PrintStream err;
    private final MemberNeeds needs = new MemberNeeds();
    private final StringBuilder report = new StringBuilder();
    private boolean allEqual = true;

    /// @param engine an empty storage engine
    Rehearsal(StorageEngine engine, WorkDirectory work, EtcdOptions etcd, PrintStream out,
            PrintStream err) {
        this.engine = engine;
        this.work = work;
        this.etcd = etcd;
        this.out = out;
        this.err = err;
    }

    /// @return whether kvd's results equal etcd's
    boolean run(EtcdSnapshot first, Optional<LogInterval> interval) throws IOException {
        try {
            runSteps(first, interval);
            out.print(line("verdict", allEqual ? "all equal" : "not equal"));
        } finally {
            // After an error, the lines show how far the rehearsal got.
            out.print(report);
        }
        // Scripts may read the last line.
        out.println(allEqual ? "kvd's results equal etcd's." : "kvd's results differ from etcd's."
                + " Next: see \"If the results differ\" in docs/reference/rehearsal.md.");
        return allEqual;
    }

    private void runSteps(EtcdSnapshot first, Optional<LogInterval> interval) throws IOException {
        EtcdSnapshot last = interval.map(LogInterval::later).orElse(first);
        requireHeap(Math.max(first.maxHeapBytes(), last.maxHeapBytes()));
        work.requireFreeBytes(2 * Math.max(first.rowSizes().getSum(), last.rowSizes().getSum()));
        needs.onSnapshot(first);
        needs.onSnapshot(last);

        importSnapshot(first);
        convertBack(first);
        if (interval.isPresent()) {
            replayAndCompare(interval.get());
        } else {
            openStore().runPendingCompactions();
        }
        reportHash();
        report("memory", needs.memory());
        report("disk", needs.disk());
        report("settings", "at least " + needs.flags());
        reportCaveats(last);
    }

    /// Java exits at once when its heap is full, which would leave the copies of the data behind.
    private static void requireHeap(long dataBytes) {
        if (dataBytes > MemoryPlan.ofProcess().bytes(MemoryShare.DATA)) {
            throw new RehearsalRefusal("the heap may be too small for this data", "run with"
                    + " KVD_JVM_OPTS=-Xmx" + MemberNeeds.heapMibFor(dataBytes * 5 / 4) + "m or"
                    + " more, on a machine with twice that memory");
        }
    }

    private void importSnapshot(EtcdSnapshot snapshot) throws IOException {
        long startNs = Clock.SYSTEM.nowNs();
        try (BoltFile file = snapshot.open()) {
            EngineLoader.Contents contents = LoadedSnapshot.takenOver(file, snapshot.members(),
                    new WalPosition(snapshot.index(), snapshot.term()),
                    etcd.release().map(ApplyRules::of));
            EngineLoader.load(
                    file, engine, contents, new ProgressLines(err, "imported")::onProgress);
            report("import", SizeText.binary(file.databaseBytes()) + " of etcd "
                    + snapshot.version() + ", up to entry " + snapshot.index() + ", in "
                    + timeSince(startNs));
        }
    }

    private void convertBack(EtcdSnapshot snapshot) throws IOException {
        long startNs = Clock.SYSTEM.nowNs();
        Path exported = work.resolve("exported.db");
        var position = new SnapshotMeta(
                snapshot.index(), snapshot.term(), snapshot.members().configuration());
        new ExportedDatabase(engine, position, snapshot.version(), snapshot.version()).write(
                DiskFiles.INSTANCE, exported, new ProgressLines(err, "exported")::onProgress);
        try (BoltFile file = BoltFile.open(DiskFiles.INSTANCE, exported)) {
            file.check();
            report("export", SizeText.binary(file.databaseBytes()) + " in " + timeSince(startNs));
            compare(snapshot, new BoltRows(file), StateComparison.Exemptions.NONE);
        }
        Files.delete(exported);
    }

    /// Builds the key index, as a start does. No field keeps the result, so that the comparisons
    /// have the heap to themselves.
    private EngineReplay openStore() {
        err.println("building the key index");
        var store = new EngineReplay(engine, MvccOptions.defaults().withValueCacheBytes(0));
        store.useSettings(etcd.minLeaseTtlSeconds(), Integer.MAX_VALUE, ApplyRules.CURRENT);
        measure(store);
        return store;
    }

    private void measure(EngineReplay store) {
        needs.onMeasurement(store.neededHeapBytes(), engine.sizes().inUseBytes());
        requireHeap(store.neededHeapBytes());
    }

    private void replayAndCompare(LogInterval interval) throws IOException {
        var commands = new LoggedCommands(needs::onCommand);
        report("replay", EngineReplay.runOnLargeStack(() -> replay(interval, commands)));
        StateComparison.Exemptions exemptions = interval.exemptions();
        compare(interval.later(), engine, exemptions);
        if (commands.v2WriteCount() > 0) {
            reportDifference("writes to the v2 API, which kvd skips: " + commands.v2WriteCount());
        }
        if (!exemptions.equals(StateComparison.Exemptions.NONE)) {
            report("note", "not compared after a replay of etcd 3.4: passwords, the compact"
                    + " revision, and leases that later entries grant or revoke");
        }
    }

    /// @return the text for the report
    private String replay(LogInterval interval, LoggedCommands commands) {
        EngineReplay store = openStore();
        long firstRevision = store.revision();
        long startNs = Clock.SYSTEM.nowNs();
        var progress = new ProgressLines(err, "replayed");
        interval.forEachBatch(entries -> {
            commands.decode(entries);
            store.apply(entries, Long.MAX_VALUE);
            measure(store);
            progress.add(entries.stream().mapToLong(EncodedEntry::sizeBytes).sum());
        });
        store.runPendingCompactions();
        engine.sync();
        measure(store);
        return interval.entryCount() + " entries, from revision " + firstRevision + " to "
                + store.revision() + ", in " + timeSince(startNs);
    }

    private void compare(EtcdSnapshot expected, StorageReads actual,
            StateComparison.Exemptions exemptions) throws IOException {
        try (BoltFile file = expected.open()) {
            var comparison = new StateComparison(
                    new BoltRows(file), actual, exemptions, new ProgressLines(err, "compared"));
            if (comparison.differences().isEmpty()) {
                report("equal", comparison.counts());
            }
            comparison.differences().forEach(this::reportDifference);
        }
    }

    /// The hash lets etcd's own tools confirm the result, without any code of kvd.
    private void reportHash() {
        err.println("computing the hash");
        KvHash hash = StateSnapshot.hashKv(engine, 0);
        report("hashkv", Integer.toUnsignedString(hash.hash()) + " at revision " + hash.revision()
                + ", with compact revision " + hash.compactRevision());
    }

    private void reportCaveats(EtcdSnapshot snapshot) {
        Set<Feature> features = TakeoverPreview.features(snapshot.tables());
        // No refusal, because the members of an unfinished upgrade are newer than their cluster.
        if (etcd.release().filter(given -> !given.version().equals(snapshot.version()))
                .isPresent()) {
            report("note", "check --etcd-version: the cluster version is " + snapshot.version());
        }
        if (etcd.release().isPresent()) {
            new ReportedProgram(etcd.release().get(), OptionalInt.empty()).startRefusal(features)
                    .ifPresent(reason -> report("note", reason));
        } else if (!features.isEmpty()) {
            report("note", "with authentication or the alarm NOSPACE, etcd's patch release matters;"
                    + " give --etcd-version");
        }
        if (features.contains(Feature.USERS)) {
            report("note", "kvd requires a login for Status, unlike old releases of etcd");
        }
        if (snapshot.version().compareTo(FIRST_WITHOUT_V2_KEYS) < 0) {
            report("note", "a snapshot does not show leftover keys of the v2 API, with which no"
                    + " replica can join; kvd check at an etcd member finds them");
        }
        report("note", "the files show no reads, watches or latencies; compare the sum of"
                + " etcd_debugging_mvcc_watcher_total with the limits in docs/memory.md");
    }

    private void reportDifference(String text) {
        allEqual = false;
        report("DIFFERENT", text);
    }

    private void report(String label, String text) {
        report.append(line(label, text));
    }

    private static String line(String label, String text) {
        return String.format(Locale.ROOT, "%-10s %s%n", label, text);
    }

    private static String timeSince(long startNs) {
        return String.format(Locale.ROOT, "%.1f s", (Clock.SYSTEM.nowNs() - startNs) / 1e9);
    }
}
