package kv.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.HashKVRequest;
import kv.api.pb.etcdserverpb.HashKVResponse;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.harness.ProcessMember;
import kv.harness.RpcClient;
import kv.integration.wire.Differences;
import kv.integration.wire.RandomRequests;
import kv.integration.wire.RandomRequests.Asked;
import kv.integration.wire.Saved;
import kv.integration.wire.WatchedPair;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Sends the same random requests in the same order to a real etcd and to a server from the image.
/// All response fields must be equal, except ids, and finally the hash of the store. Watchers are
/// created and cancelled meanwhile; both servers must send them the same events.
///
/// `-Dkvd.episodes=40` selects the long run with 20,000 requests, `-Dkvd.seed=N` repeats a run, and
/// `-Dkvd.etcd=PATH` uses another etcd than Debian's.
@Tag("slow")
@Tag("newer-etcd")
class DifferentialIT {

    private static final int EPISODES = Integer.getInteger("kvd.episodes", 2);
    private static final int REQUESTS = 500;
    private static final int REQUESTS_PER_WATCH = 25;
    private static final int FIRST_WATCHES = 5;
    private static final JsonFormat.Printer PRINTER =
            JsonFormat.printer().preservingProtoFieldNames();
    /// Fields that are not compared: ids and terms differ between clusters, and remaining lease
    /// times depend on the moment of the request.
    private static final String MASKS = """
            {"volatile": ["header.cluster_id", "header.member_id", "header.raft_term", "TTL~5"]}""";

    @Test
    void respondsLikeEtcd(@TempDir Path directory) throws IOException {
        long seed = Long.getLong("kvd.seed", System.nanoTime());
        System.out.println("DifferentialIT: seed " + seed + ", " + EPISODES + " episodes of "
                + REQUESTS + " requests");
        List<String> found = new ArrayList<>();
        int told = 0;
        for (int episode = 0; episode < EPISODES; episode++) {
            Path folder = Files.createDirectory(directory.resolve("episode" + episode));
            try (ProcessMember etcd = ProcessMember.etcd(folder.resolve("etcd")).start();
                    ProcessMember kvd = ProcessMember.kvd(folder.resolve("kvd"))
                            // Only a newer etcd is asked for the hashes of past compactions.
                            .start("--feature-gates=CompactHashCheck=" + !isOld())) {
                RpcClient theirs = etcd.rpc();
                RpcClient ours = kvd.rpc();
                WatchedPair watched = new WatchedPair(
                        new SplittableRandom(seed + episode), isOld(), theirs, ours);
                play(new RandomRequests(seed + episode, isOld()), watched, theirs, ours)
                        .ifPresent(found::add);
                told += watched.size();
                watched.end();
            }
        }
        System.out.println("DifferentialIT: watchers received " + told + " events and responses");
        assertEquals(List.of(), found, "seed " + seed);
    }

    private static boolean isOld() {
        return System.getProperty("kvd.etcd", "").isEmpty();
    }

    private static Optional<String> play(
            RandomRequests requests, WatchedPair watched, RpcClient theirs, RpcClient ours)
            throws InvalidProtocolBufferException {
        for (int n = 0; n < REQUESTS; n++) {
            Optional<String> toldElse = n % REQUESTS_PER_WATCH == 0 || n < FIRST_WATCHES
                    ? watched.ask(requests.revision()) : Optional.empty();
            if (toldElse.isPresent()) {
                return toldElse;
            }
            Asked asked = requests.next();
            if (asked.request() instanceof CompactionRequest) {
                // The events up to here do not depend on the next request, so they are compared
                // first.
                watched.settle();
            }
            JsonObject expected = ask(theirs, asked);
            Optional<String> difference = compare(n, asked, expected, ask(ours, asked));
            if (difference.isPresent()) {
                return difference;
            }
            requests.answered(asked, revision(expected));
        }
        Optional<String> toldElse = watched.settle();
        if (toldElse.isPresent()) {
            return toldElse;
        }
        // The last request is a put: after a compaction at the newest revision, 3.7 still returns
        // the hash of that revision, but 3.4 does not.
        Asked last = RandomRequests.last();
        ask(theirs, last);
        ask(ours, last);
        Asked hash = new Asked("etcdserverpb.Maintenance/HashKV",
                HashKVRequest.getDefaultInstance(), HashKVResponse.getDefaultInstance());
        JsonObject expected = ask(theirs, hash);
        JsonObject got = ask(ours, hash);
        // etcd 3.4 does not return this field.
        got.getAsJsonObject("resp").remove("hash_revision");
        expected.getAsJsonObject("resp").remove("hash_revision");
        return compare(REQUESTS, hash, expected, got);
    }

    private static JsonObject ask(RpcClient rpc, Asked asked)
            throws InvalidProtocolBufferException {
        JsonObject answer = new JsonObject();
        try {
            Message response = rpc.unary(asked.method(), asked.request(), asked.like());
            answer.add("resp", JsonParser.parseString(PRINTER.print(response)));
        } catch (StatusRuntimeException refusal) {
            JsonObject error = new JsonObject();
            error.addProperty("code", refusal.getStatus().getCode().value());
            error.addProperty("message", refusal.getStatus().getDescription());
            answer.add("err", error);
        }
        return answer;
    }

    /// Whether both servers refuse a transaction. If it has two errors, 3.4 and 3.7 may report
    /// different ones.
    private static boolean refusedByBoth(Asked asked, JsonObject expected, JsonObject got) {
        return isOld() && asked.request() instanceof TxnRequest
                && expected.has("err") && got.has("err");
    }

    /// Returns the arrays of a response that have no defined order: leases with the same expiry,
    /// the keys of a lease, and key-value pairs sorted by a field that may be equal.
    private static String unordered(Asked asked) {
        return asked.request().toString().contains("sort_target")
                ? "[\"leases\", \"keys\", \"kvs\"]" : "[\"leases\", \"keys\"]";
    }

    private static Optional<String> compare(
            int n, Asked asked, JsonObject expected, JsonObject got) {
        if (refusedByBoth(asked, expected, got)) {
            return Optional.empty();
        }
        JsonObject step = expected.deepCopy();
        step.addProperty("n", n);
        step.addProperty("rpc", asked.method());
        step.add("unordered", JsonParser.parseString(unordered(asked)));
        return Differences.of("random", JsonParser.parseString(MASKS).getAsJsonObject(),
                        new Saved())
                .find(step, got)
                .map(difference -> difference + "\nrequest: " + asked.request());
    }

    private static long revision(JsonObject answer) {
        if (!answer.has("resp") || !answer.getAsJsonObject("resp").has("header")) {
            return 0;
        }
        JsonObject header = answer.getAsJsonObject("resp").getAsJsonObject("header");
        return header.has("revision") ? header.get("revision").getAsLong() : 0;
    }
}
