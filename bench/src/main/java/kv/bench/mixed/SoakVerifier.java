package kv.bench.mixed;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.HashKVRequest;
import kv.api.pb.etcdserverpb.HashKVResponse;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.service.KvService;
import kv.api.service.MaintenanceService;
import kv.bench.contest.ServerProcess;
import kv.bench.load.Clients;
import kv.client.call.Caller;

/// Verifies at the end of a soak that all members, and a member restored from their backup, contain
/// exactly the acknowledged writes. A failed check throws an [IllegalStateException]. Used by one
/// thread.
///
/// @param members all members, which must be running and receive no more writes
/// @param expectedHashes the hash code of each key's value, from [MixedWrites#expectedHashes()]
record SoakVerifier(List<ServerProcess> members, Map<String, Integer> expectedHashes,
        PrintWriter out) {

    private static final long TIMEOUT_NS = TimeUnit.MINUTES.toNanos(3);
    private static final long POLL_MS = 1_000;
    private static final int PAGE_KEYS = 500;

    private interface Condition {
        boolean holds() throws InterruptedException;
    }

    /// @return the revision at which all members have the same `HashKV`
    long compareMembers() throws InterruptedException {
        List<String> endpoints = members.stream().map(ServerProcess::endpoint).toList();
        try (Clients clients = Clients.connect(endpoints, endpoints.size())) {
            Caller first = clients.caller(0);
            await("the keys of the leases do not end",
                    () -> readPage(first, MixedWrites.LEASED_PREFIX, MixedWrites.LEASED_PREFIX)
                            .getCount() == 0);
            long revision = readPage(first, MixedWrites.LEASED_PREFIX, MixedWrites.LEASED_PREFIX)
                    .getHeader().getRevision();
            for (int i = 0; i < members.size(); i++) {
                compareKeys("m" + i, clients.caller(i));
            }
            // The hashes differ while only some members have applied a compaction.
            await("the hashes of the members differ", () -> haveSameHash(clients, revision));
            out.println("the members have the same hash at revision " + revision);
            return revision;
        }
    }

    private boolean haveSameHash(Clients clients, long revision) {
        Set<HashKVResponse> hashes = new HashSet<>();
        try {
            for (int i = 0; i < members.size(); i++) {
                hashes.add(clients.caller(i).ask(MaintenanceService.class,
                        MaintenanceService::hashKv,
                        HashKVRequest.newBuilder().setRevision(revision).build())
                        .toBuilder().clearHeader().build());
            }
        } catch (KvException notYet) {
            return false;
        }
        return hashes.size() == 1;
    }

    /// Waits until the backup has reached `revision`, restores it into a new member, and checks
    /// that member's keys.
    void compareRestored(String kvd, String backupUrl, long revision, Path directory)
            throws IOException, InterruptedException {
        await("the backup does not reach revision " + revision, () -> backupHas(revision));
        Path log = Files.createDirectories(directory).resolve("restore.log");
        try (ServerProcess restored = new ServerProcess(kvd, directory)) {
            Process restore = new ProcessBuilder(kvd, "backup", "restore", backupUrl,
                    "--data-dir", directory.resolve("data").toString(), "--name", "default",
                    "--initial-advertise-peer-urls", restored.peerUrl(),
                    "--initial-cluster", "default=" + restored.peerUrl())
                    .redirectErrorStream(true).redirectOutput(log.toFile()).start();
            if (restore.waitFor() != 0) {
                throw new IllegalStateException("the restore has failed: " + log);
            }
            restored.start();
            try (Clients clients = Clients.connect(restored.endpoint(), 1)) {
                compareKeys("the restored member", clients.caller(0));
            }
        }
    }

    private boolean backupHas(long revision) throws InterruptedException {
        for (ServerProcess member : members) {
            if (member.metric("kvd_backup_revision").orElse(0) >= revision) {
                return true;
            }
        }
        return false;
    }

    private void compareKeys(String name, Caller member) {
        Map<String, Integer> found = new HashMap<>();
        RangeResponse page = readPage(member, MixedWrites.KEPT_PREFIX, MixedWrites.KEPT_PREFIX);
        while (page.getKvsCount() > 0) {
            page.getKvsList().forEach(
                    row -> found.put(row.getKey().toStringUtf8(), row.getValue().hashCode()));
            page = readPage(member, MixedWrites.KEPT_PREFIX,
                    page.getKvsList().getLast().getKey().toStringUtf8() + '\0');
        }
        Set<String> wrong = new HashSet<>(found.keySet());
        wrong.addAll(expectedHashes.keySet());
        wrong.removeIf(key -> Objects.equals(found.get(key), expectedHashes.get(key)));
        if (!wrong.isEmpty()) {
            throw new IllegalStateException(name + " has " + wrong.size()
                    + " missing, wrong or surplus keys, such as " + wrong.iterator().next());
        }
        out.println(name + " has the " + found.size() + " keys and values that were written");
    }

    private static RangeResponse readPage(Caller member, String folder, String fromKey) {
        return member.ask(KvService.class, KvService::range, RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(fromKey)).setLimit(PAGE_KEYS)
                .setRangeEnd(ByteString.copyFromUtf8(MixedWrites.rangeEndOf(folder))).build());
    }

    private void await(String failure, Condition condition) throws InterruptedException {
        long startNs = System.nanoTime();
        while (!condition.holds()) {
            if (System.nanoTime() - startNs > TIMEOUT_NS) {
                throw new IllegalStateException(failure);
            }
            members.getFirst().pause(POLL_MS);
        }
    }
}
