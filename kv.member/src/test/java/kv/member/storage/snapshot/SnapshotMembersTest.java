package kv.member.storage.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import kv.api.pb.raftpb.Message;
import kv.api.pb.raftpb.Snapshot;
import kv.member.cluster.Cluster;
import kv.member.cluster.LearnerLimit;
import kv.member.cluster.MemberTables;
import kv.member.cluster.Membership;
import kv.member.cluster.version.ApplyDeviation;
import kv.member.cluster.version.ApplyRules;
import kv.member.storage.LoadedSnapshot;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.raft.model.ConfState;
import kv.raft.model.NodeIds;
import kv.raft.model.SnapshotMeta;
import kv.store.bolt.EngineLoader;
import kv.store.file.DiskFiles;
import kv.store.rows.TableRows;
import kv.store.schema.MemberRow;
import kv.store.schema.V2Document;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The configuration has the voters 1 and 2, and the learner 3.
class SnapshotMembersTest {

    private static final ConfState CONFIGURATION =
            new ConfState(NodeIds.of(1, 2), NodeIds.of(3), NodeIds.of(), NodeIds.of(), false);
    private static final List<MemberRow> MEMBERS =
            List.of(member(1, false), member(2, false), member(3, true));

    private static MemberRow member(long id, boolean learner) {
        return new MemberRow(id, List.of("http://p:" + id), learner, "m" + id,
                List.of("http://c:" + id));
    }

    private static String document(List<MemberRow> members) {
        return new String(V2Document.of(members, List.of(7L), "3.5.0", 9), StandardCharsets.UTF_8);
    }

    private static Membership receive(long receiver, String document) throws IOException {
        return SnapshotMembers.of(Message.newBuilder().setTo(receiver).setSnapshot(
                Snapshot.newBuilder().setData(ByteString.copyFromUtf8(document))).build(),
                CONFIGURATION).orElseThrow();
    }

    @Test
    void takesTheRolesFromTheConfiguration() throws IOException {
        assertEquals(MEMBERS, receive(3, document(List.of(
                member(1, false), member(2, true), member(3, false), member(9, false)))).members());
    }

    @Test
    void remembersALearnerThatEtcdListsAsAVoter() throws IOException {
        assertEquals(List.of(), receive(3, document(MEMBERS)).unmarked());
        assertEquals(List.of(3L), receive(3, document(
                List.of(member(1, false), member(2, false), member(3, false)))).unmarked());
    }

    @Test
    void refusesAListThatLacksAVoter() {
        String partial = document(List.of(member(1, false), member(3, true)));
        assertTrue(assertThrows(IOException.class, () -> receive(3, partial))
                .getMessage().contains("member 2 is in Raft's configuration"));
    }

    @Test
    void onlyALearnerRefusesKeysOfTheV2Api() throws IOException {
        JsonObject root = JsonParser.parseString(document(MEMBERS)).getAsJsonObject();
        root.getAsJsonObject("Root").getAsJsonObject("Children").add(
                "1", JsonParser.parseString("{'Children': {'network': {'Value': 'subnet'}}}"));
        assertTrue(assertThrows(IOException.class, () -> receive(3, root.toString()))
                .getMessage().contains("v2 API"));
        assertEquals(MEMBERS, receive(2, root.toString()).members());
    }

    /// The database is that of another cluster, like the list in one that etcd 3.4 has restored.
    @Test
    void theMembersOfTheMessageReplaceThoseOfTheFile(@TempDir Path temp) throws IOException {
        var standing = new ApplyRules(Set.of(ApplyDeviation.NESTED_TXN_UNCHECKED));
        Path file = temp.resolve("db");
        try (InputStream packed = new GZIPInputStream(Files.newInputStream(Path.of(
                System.getProperty("kvd.root"),
                "tests/golden/disk/members/v3.4.23-full-kill9/snap/db.gz")))) {
            Files.copy(packed, file);
        }
        try (var engine = new HeapEngine(HeapState.EMPTY)) {
            LoadedSnapshot.load(DiskFiles.INSTANCE, file, new EngineLoader(engine),
                    new SnapshotMeta(9, 2, CONFIGURATION),
                    Optional.of(receive(3, document(MEMBERS))), standing);
            Membership stored = MemberTables.listedMembers(TableRows.load(engine));
            assertEquals(MEMBERS, stored.members());
            assertEquals(List.of(7L), stored.removed());
            assertEquals("3.5.0", stored.version());
            assertEquals(standing, new Cluster(TableRows.load(engine), new LearnerLimit(1)).rules(),
                    "a snapshot of etcd does not end the rules");
        }
    }
}
