package kv.integration.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import kv.harness.Await;
import kv.harness.LinkedImage;
import kv.harness.ProcessMember;
import kv.harness.ServerProgram;
import kv.integration.console.UndoJudge.Author;
import kv.integration.console.UndoJudge.Change;
import kv.integration.console.UndoJudge.Hindrances;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs random actions of the console and their undo, while another client writes inside and
/// outside their folders. [UndoJudge] has the rules.
@Tag("long")
@Timeout(900)
class UndoModelIT {

    private static final int SEED_COUNT = 40;
    /// More than one transaction renames, and fewer than a result names.
    private static final int KEYS_PER_FOLDER = 95;
    private static final String FROM = "/app/a/";
    private static final String TO = "/svc/b/";
    private static final List<String> FOLDERS = List.of(FROM, TO, "/orders/");

    private final Set<String> seenOutcomes = new HashSet<>();
    private UndoCluster cluster;
    private ConsoleClient ann;
    private Random random;

    @ParameterizedTest
    @ValueSource(strings = {"kvd", "etcd"})
    void anUndoRevertsItsOwnWritesOrNamesThem(String program, @TempDir Path data)
            throws IOException {
        try (var member = ProcessMember.of(
                        program.equals("kvd") ? ServerProgram.KVD : ServerProgram.etcd(), data)
                        .start("--bcrypt-cost=4");
                var users = new UndoCluster(member);
                var http = HttpClient.newHttpClient();
                var console = LinkedImage.BUILT.kvd().start("console", "start",
                        "--endpoints", member.clientUrl(), "--listen-url", "http://127.0.0.1:0")) {
            cluster = users;
            ann = new ConsoleClient(http, console.awaitUrl("started the console"), "");
            ann.change("login", "{'name':'ann','password':'pw'}");
            for (int seed = 0; seed < SEED_COUNT; seed++) {
                try {
                    runSeed(seed);
                } catch (AssertionError failure) {
                    throw new AssertionError("seed " + seed + ": " + failure.getMessage(), failure);
                }
            }
        }
        assertEquals(Set.of("moved_back", "restored", "deleted", "changed", "only_copy",
                "lease_ended", "denied", "compacted"), seenOutcomes);
    }

    private void runSeed(int seed) throws IOException {
        random = new Random(31L * seed * seed + seed);
        long lease = fill();
        String kind = List.of("rename", "copy", "import", "deletion").get(seed % 4);
        long start = cluster.revision();
        besideAWriter(kind.equals("deletion") ? List.of("/orders/") : FOLDERS,
                () -> act(kind, "'action':'" + seed + "'"));
        List<Change> changes = new ArrayList<>(cluster.changesAfter(start, Author.ACTION));
        assertTrue(changes.stream().anyMatch(change -> change.author() == Author.ACTION));
        Hindrances hindrances = hinder(lease, changes);

        long beforeUndo = cluster.revision();
        ann.change("keys/undo", "{'action':'" + seed + "','preview':true}");
        assertEquals(beforeUndo, cluster.revision(), "the preview has written");
        JsonObject result =
                besideAWriter(FOLDERS, () -> ann.change("keys/undo", "{'action':'" + seed + "'}"));

        changes.addAll(cluster.changesAfter(beforeUndo, Author.UNDO));
        UnaryOperator<String> sourceOf = seed % 4 < 2 ? key -> key.replace(TO, FROM) : key -> key;
        new UndoJudge(kind.equals("rename"), sourceOf, changes, hindrances).check(reasons(result));
        cluster.allowSvc(true);
    }

    /// Few values, so that some keys of both folders are equal.
    private long fill() {
        cluster.delete("/", "0");
        long lease = cluster.grantLease();
        for (int n = 0; n < KEYS_PER_FOLDER; n++) {
            for (String folder : List.of(FROM, TO)) {
                if (random.nextInt(10) < (folder.equals(FROM) ? 9 : 4)) {
                    cluster.put(folder + n, "v" + random.nextInt(3),
                            random.nextInt(6) == 0 ? lease : 0);
                }
            }
        }
        return lease;
    }

    private HttpResponse<String> act(String kind, String action) {
        if (kind.equals("deletion")) {
            String request = "{'selection':[{'key':'%s','folder':true},{'key':'%s','folder':true}],"
                    .formatted(FROM, TO) + "'revision':" + cluster.revision() + "," + action + "}";
            return ann.post("keys/delete-selection", request,
                    "Confirmation", ann.token("keys/delete-selection", request));
        }
        String subject = kind.equals("import") ? "'file64':'" + randomFile() + "'"
                : "'prefix':'" + FROM + "','to':'" + TO + "'";
        return ann.post("keys/" + kind, "{" + subject + "," + action + ",'replaceUpTo':"
                + List.of(0L, cluster.revision(), 1L << 50).get(random.nextInt(3)) + "}");
    }

    /// A repeated key begins another transaction, and a denied key ends the import halfway.
    private String randomFile() {
        List<String> keys = new ArrayList<>(List.of(FROM + "first", FROM + "first"));
        for (int n = 0; n < KEYS_PER_FOLDER; n++) {
            keys.add(FOLDERS.get(random.nextInt(2)) + random.nextInt(KEYS_PER_FOLDER));
        }
        if (random.nextBoolean()) {
            keys.add(keys.size() / 2, "/orders/1");
        }
        var file = new StringBuilder();
        keys.forEach(key -> file.append(
                "{\"key\":\"%s\",\"value\":\"i %d\"}".formatted(key, random.nextInt(3))));
        return Base64.getEncoder().encodeToString(file.toString().getBytes(StandardCharsets.UTF_8));
    }

    private Hindrances hinder(long lease, List<Change> changes) throws IOException {
        long start = cluster.revision();
        for (int n = 0; n < 15; n++) {
            write(FOLDERS, random);
        }
        var hindrances = new Hindrances(random.nextBoolean() ? Set.of(lease) : Set.of(),
                Optional.of("/svc/").filter(_ -> random.nextInt(6) == 0), random.nextInt(3) == 0);
        hindrances.endedLeases().forEach(cluster::revoke);
        changes.addAll(cluster.changesAfter(start, Author.OTHER));
        if (hindrances.deniedPrefix().isPresent()) {
            cluster.allowSvc(false);
        }
        if (hindrances.compacted()) {
            cluster.compact();
        }
        return hindrances;
    }

    private void write(List<String> folders, Random choice) {
        String key = folders.get(choice.nextInt(folders.size())) + choice.nextInt(KEYS_PER_FOLDER);
        if (choice.nextInt(3) == 0) {
            cluster.delete(key, "");
        } else {
            cluster.put(key, "w" + choice.nextInt(), 0);
        }
    }

    private <T> T besideAWriter(List<String> folders, Supplier<T> call) {
        var choice = new Random(random.nextLong());
        CompletableFuture<T> result =
                CompletableFuture.supplyAsync(call, Thread.ofVirtual()::start);
        for (int n = 0; n < 20 && !result.isDone(); n++) {
            write(folders, choice);
            Await.pause(choice.nextInt(4));
        }
        return result.join();
    }

    private Map<String, String> reasons(JsonObject result) {
        Map<String, String> reasons = new HashMap<>();
        for (JsonElement group : result.getAsJsonArray("groups")) {
            String outcome = group.getAsJsonObject().get("outcome").getAsString();
            seenOutcomes.add(outcome);
            group.getAsJsonObject().getAsJsonArray("first").forEach(key ->
                    reasons.put(key.getAsJsonObject().get("text").getAsString(), outcome));
        }
        return reasons;
    }
}
