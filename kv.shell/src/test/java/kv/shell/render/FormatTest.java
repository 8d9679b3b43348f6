package kv.shell.render;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import kv.api.pb.etcdserverpb.HashKVResponse;
import kv.api.pb.etcdserverpb.LeaseGrantResponse;
import kv.api.pb.etcdserverpb.Member;
import kv.api.pb.etcdserverpb.MemberListResponse;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.pb.etcdserverpb.ResponseOp;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.pb.mvccpb.KeyValue;
import kv.shell.session.CommandFailure;
import kv.shell.session.ExitCode;
import org.junit.jupiter.api.Test;

/// Compares the formats with the output of etcdctl 3.7 for the same responses.
class FormatTest {

    private static final RangeResponse RANGE = RangeResponse.newBuilder()
            .setHeader(ResponseHeader.newBuilder()
                    .setClusterId(Long.parseUnsignedLong("17331749021627995509"))
                    .setMemberId(Long.parseUnsignedLong("18147367150709603180"))
                    .setRevision(2)
                    .setRaftTerm(2))
            .addKvs(KeyValue.newBuilder()
                    .setKey(ByteString.copyFromUtf8("foo"))
                    .setValue(ByteString.copyFromUtf8("bar"))
                    .setCreateRevision(2)
                    .setModRevision(2)
                    .setVersion(1))
            .setCount(1)
            .build();

    private static final PutResponse PUT = PutResponse.newBuilder()
            .setHeader(ResponseHeader.newBuilder().setRevision(6))
            .build();

    @Test
    void simplePrintsKeyAndValueOnSeparateLines() {
        assertEquals("foo\nbar\n", printed("simple", false, format -> format.range(RANGE)));
    }

    @Test
    void simpleInHexadecimalEscapesEveryByte() {
        assertEquals("\\x66\\x6f\\x6f\n\\x62\\x61\\x72\n",
                printed("simple", true, format -> format.range(RANGE)));
    }

    @Test
    void jsonHasUnsignedIdsAndBase64() {
        assertEquals("{\"header\":{\"cluster_id\":17331749021627995509,"
                        + "\"member_id\":18147367150709603180,\"revision\":2,\"raft_term\":2},"
                        + "\"kvs\":[{\"key\":\"Zm9v\",\"create_revision\":2,\"mod_revision\":2,"
                        + "\"version\":1,\"value\":\"YmFy\"}],\"count\":1}\n",
                printed("json", false, format -> format.range(RANGE)));
    }

    @Test
    void jsonWrapsTheResponsesOfATransaction() {
        TxnResponse txn = TxnResponse.newBuilder()
                .setSucceeded(true)
                .addResponses(ResponseOp.newBuilder().setResponsePut(PUT))
                .build();
        assertEquals("{\"succeeded\":true,\"responses\":"
                        + "[{\"Response\":{\"response_put\":{\"header\":{\"revision\":6}}}}]}\n",
                printed("json", false, format -> format.txn(txn)));
    }

    @Test
    void spreadsheetsGetNoFormulasAndProgramsTheExactText() {
        RangeResponse.Builder range = RangeResponse.newBuilder();
        range.addKvs(KeyValue.newBuilder().setKey(ByteString.copyFromUtf8("=1+1"))
                .setValue(ByteString.copyFromUtf8(" @a")));
        range.addKvs(KeyValue.newBuilder().setKey(ByteString.copyFromUtf8("a;+b"))
                .setValue(ByteString.copyFromUtf8("-1.5")));
        assertEquals("""
                key,create_revision,mod_revision,version,value,lease
                '=1+1,0,0,0,' @a,
                a;'+b,0,0,0,-1.5,
                """, printed("spreadsheet", false, format -> format.range(range.build())));
        String csv = printed("csv", false, format -> format.range(range.build()));
        assertTrue(csv.endsWith("use -w spreadsheet\n=1+1,0,0,0, @a,\na;+b,0,0,0,-1.5,\n"), csv);
    }

    @Test
    void recordsAreTextWithTheSameFieldsEach() {
        RangeResponse range = RANGE.toBuilder().addKvs(KeyValue.newBuilder()
                .setKey(ByteString.copyFromUtf8("a,\"b\""))
                .setValue(ByteString.copyFromUtf8("x\ny")).setLease(255)).build();
        assertEquals("""
                key,create_revision,mod_revision,version,value,lease
                foo,2,2,1,bar,
                "a,""b""\",0,0,0,"x
                y",ff
                """, printed("csv", false, format -> format.range(range)));
        assertEquals("{\"key\":\"foo\",\"create_revision\":2,\"mod_revision\":2,\"version\":1,"
                        + "\"value\":\"bar\",\"lease\":\"\"}\n",
                printed("jsonl", false, format -> format.range(RANGE)));
        RangeResponse binary = RangeResponse.newBuilder().addKvs(KeyValue.newBuilder()
                .setValue(ByteString.copyFrom(new byte[] {(byte) 0xff}))).build();
        assertEquals("""
                - key: ""
                  create_revision: 0
                  mod_revision: 0
                  version: 0
                  value_base64: "/w=="
                  lease: ""
                """, printed("yaml", false, format -> format.range(binary)));
    }

    @Test
    void recordsHaveUnsignedNumbers() {
        HashKVResponse answer = HashKVResponse.newBuilder().setHash(-1).setHashRevision(3).build();
        assertEquals("{\"endpoint\":\"e\",\"hash\":4294967295,\"compact_revision\":0,"
                        + "\"hash_revision\":3}\n", printed("jsonl", false,
                                format -> format.hashes(List.of(new Answer<>("e", answer)))));
    }

    @Test
    void fieldsPrintsOneLinePerField() {
        assertEquals("""
                "ClusterID" : 17331749021627995509
                "MemberID" : 18147367150709603180
                "Revision" : 2
                "RaftTerm" : 2
                "Key" : "foo"
                "CreateRevision" : 2
                "ModRevision" : 2
                "Version" : 1
                "Value" : "bar"
                "Lease" : 0
                "More" : false
                "Count" : 1
                """, printed("fields", false, format -> format.range(RANGE)));
    }

    @Test
    void tablesHaveABoxAroundThem() {
        MemberListResponse members = MemberListResponse.newBuilder()
                .addMembers(Member.newBuilder().setID(0xab).setName("m1").addPeerURLs("http://p"))
                .build();
        List<String> lines = printed("table", false, format -> format.members(members)).lines()
                .toList();

        assertEquals("┌────┬─────────┬──────┬────────────┬──────────────┬────────────┐",
                lines.get(0));
        assertEquals("│ ID │ STATUS  │ NAME │ PEER ADDRS │ CLIENT ADDRS │ IS LEARNER │",
                lines.get(1));
        assertEquals("│ ab │ started │   m1 │   http://p │              │      false │",
                lines.get(3));
        assertEquals(5, lines.size());
    }

    /// Recorded from `etcdctl lease grant 500 -w protobuf`.
    @Test
    void protobufPrintsOnlyTheHeaderForLeases() {
        LeaseGrantResponse granted = LeaseGrantResponse.newBuilder()
                .setHeader(ResponseHeader.newBuilder().setRevision(5).setRaftTerm(2))
                .setID(7).setTTL(500).build();

        assertEquals("\u0018\u0005 \u0002",
                printed("protobuf", false, format -> format.granted(granted)));
    }

    @Test
    void anUnsupportedFormatForAResponseFails() {
        var failure = assertThrows(CommandFailure.class,
                () -> printed("table", false, format -> format.range(RANGE)));
        assertEquals("table not supported as output format", failure.getMessage());
        assertEquals(ExitCode.BAD_FEATURE, failure.code());
    }

    @Test
    void anUnknownFormatFails() {
        var failure = assertThrows(CommandFailure.class,
                () -> printed("JSON", false, format -> format.range(RANGE)));
        assertEquals("unsupported output format", failure.getMessage());
    }

    @Test
    void decodesObjectsOfKubernetesOnlyOnRequest() {
        String pod = "k8s\0\n\11\n\2v1\22\3Pod\22\5\n\3\n\1a";
        RangeResponse range = RangeResponse.newBuilder().addKvs(KeyValue.newBuilder()
                .setKey(ByteString.copyFromUtf8("k")).setValue(ByteString.copyFromUtf8(pod)))
                .build();
        assertEquals("k\napiVersion: v1\nkind: Pod\nmetadata:\n  name: a\n",
                printed("decoded", false, format -> format.range(range)));
        assertEquals("k\n" + pod + "\n", printed("simple", false, format -> format.range(range)));
    }

    private static String printed(String name, boolean hex, Consumer<Format> use) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        use.accept(new Formats(name, hex, false).to(out, out));
        return bytes.toString(StandardCharsets.UTF_8);
    }
}
