package kv.bench.year;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import kv.api.pb.etcdserverpb.HashKVRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.service.KvService;
import kv.api.service.MaintenanceService;
import kv.bench.contest.ServerProcess;

/// Verifies that all members, and a member restored from their backup, contain exactly the
/// acknowledged writes. The cluster must receive no more writes.
record DataVerifier(YearCluster cluster, Map<String, ByteString> expectedValues, PrintWriter out) {

    /// @throws IllegalStateException if a check fails
    void verify() throws IOException, InterruptedException {
        for (ServerProcess member : cluster.servers().members()) {
            compareKeys(member);
        }
        Polling.until("equal hashes of all members", this::hashes, hashes -> hashes.size() == 1);
        out.println("the members have the same hash");
        Path directory = Files.createDirectory(cluster.directory().resolve("restored"));
        try (ServerProcess restored = new ServerProcess(cluster.kvd(), directory, "restored")) {
            restored.secure(cluster.certificates());
            restored.restore(cluster.kvd(), "backup", "restore", cluster.backup().url(),
                    "--bump-revision=0");
            restored.start();
            compareKeys(restored);
        }
    }

    private Set<Integer> hashes() throws InterruptedException {
        Set<Integer> hashes = new HashSet<>();
        for (ServerProcess member : cluster.servers().members()) {
            try (MemberClient client = cluster.connect(member)) {
                hashes.add(client.ask(MaintenanceService.class, MaintenanceService::hashKv,
                        HashKVRequest.getDefaultInstance()).getHash());
            }
        }
        return hashes;
    }

    private void compareKeys(ServerProcess member) throws InterruptedException {
        Map<String, ByteString> found = readValues(member);
        Set<String> wrong = new HashSet<>(found.keySet());
        wrong.addAll(expectedValues.keySet());
        wrong.removeIf(key -> Objects.equals(found.get(key), expectedValues.get(key)));
        if (!wrong.isEmpty()) {
            throw new IllegalStateException(member.name() + " has " + wrong.size()
                    + " missing, wrong or surplus keys, such as " + wrong.iterator().next());
        }
        out.println(member.name() + " has the " + found.size() + " keys and values as written");
    }

    private Map<String, ByteString> readValues(ServerProcess member) throws InterruptedException {
        RangeRequest all = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(LiveFolders.PREFIX))
                .setRangeEnd(ByteString.copyFromUtf8(LiveFolders.rangeEndOf(LiveFolders.PREFIX)))
                .build();
        try (MemberClient client = cluster.connect(member)) {
            return client.ask(KvService.class, KvService::range, all).getKvsList().stream().collect(
                    Collectors.toMap(row -> row.getKey().toStringUtf8(), KeyValue::getValue));
        }
    }
}
