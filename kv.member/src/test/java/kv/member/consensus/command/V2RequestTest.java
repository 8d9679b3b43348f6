package kv.member.consensus.command;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RequestHeader;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.membershippb.Attributes;
import kv.api.pb.membershippb.ClusterMemberAttrSetRequest;
import kv.api.pb.membershippb.ClusterVersionSetRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class V2RequestTest {

    /// The encoded fields that etcd 3.4 writes after the value. All of them are zero.
    private static final String REST = "2800320038004800500058006000680070007800800100";

    private static byte[] request(long id, String method, String path, String value)
            throws Exception {
        var bytes = new ByteArrayOutputStream();
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        out.writeUInt64(1, id);
        out.writeString(2, method);
        out.writeString(3, path);
        out.writeString(4, value);
        out.flush();
        bytes.write(HexFormat.of().parseHex(REST));
        return bytes.toByteArray();
    }

    private static byte[] inside(byte[] request) {
        return InternalRaftRequest.newBuilder().setUnknownFields(UnknownFieldSet.newBuilder()
                .addField(2, UnknownFieldSet.Field.newBuilder()
                        .addLengthDelimited(ByteString.copyFrom(request)).build())
                .build()).build().toByteArray();
    }

    @Test
    void decodesTheDeepestTransactions() throws Exception {
        TxnRequest txn = TxnRequest.getDefaultInstance();
        for (int i = 0; i < 128; i++) {
            txn = TxnRequest.newBuilder()
                    .addSuccess(RequestOp.newBuilder().setRequestTxn(txn)).build();
        }
        InternalRaftRequest command = InternalRaftRequest.newBuilder().setTxn(txn).build();

        assertEquals(command, CommandPayload.ofBytes(command.toByteArray()).request());
    }

    @Test
    void decodesTheAttributesOfAnEtcd34Member() throws Exception {
        byte[] said = request(-2, "PUT", "/0/members/9607736098eee35c/attributes",
                "{\"name\":\"m2\",\"clientURLs\":[\"http://a:1\",\"http://b:2\"]}");

        for (byte[] entry : List.of(said, inside(said))) {
            InternalRaftRequest command = CommandPayload.ofBytes(entry).request();

            assertEquals(-2, command.getHeader().getID());
            assertEquals(0x9607736098eee35cL,
                    command.getClusterMemberAttrSet().getMemberID());
            assertEquals(Attributes.newBuilder().setName("m2")
                    .addClientUrls("http://a:1").addClientUrls("http://b:2").build(),
                    command.getClusterMemberAttrSet().getMemberAttributes());
        }
    }

    @Test
    void decodesTheClusterVersionOfEtcd34Members() throws Exception {
        InternalRaftRequest command =
                CommandPayload.ofBytes(request(7, "PUT", "/0/version", "3.4.0")).request();

        assertEquals("3.4.0", command.getClusterVersionSet().getVer());
        assertEquals(7, command.getHeader().getID());
    }

    @Test
    void anExpiryCheckHasNoEffect() throws Exception {
        assertTrue(CommandPayload.ofBytes(request(7, "SYNC", "", "")).request()
                .hasDowngradeVersionTest());
    }

    @ParameterizedTest
    @ValueSource(strings = {"/1/key", "/0/members/zz/attributes", "/0/members/1/raftAttributes"})
    void refusesChangesOfV2Keys(String path) {
        assertThrows(InvalidProtocolBufferException.class,
                () -> CommandPayload.parse(request(7, "PUT", path, "{}")));
        assertThrows(InvalidProtocolBufferException.class,
                () -> CommandPayload.parse(request(7, "DELETE", path, "")));
    }

    @Test
    void encodesCommandsForEtcd34Members() throws Exception {
        var member = InternalRaftRequest.newBuilder().setClusterMemberAttrSet(
                ClusterMemberAttrSetRequest.newBuilder().setMemberID(0xabcL).setMemberAttributes(
                        Attributes.newBuilder().setName("k").addClientUrls("http://h:1")));

        V2Request.addTo(member.setHeader(RequestHeader.newBuilder().setID(5)));

        byte[] old = insideOf(member);
        String text = new String(old, StandardCharsets.UTF_8);
        assertTrue(text.contains("PUT") && text.contains("/0/members/abc/attributes")
                && text.endsWith("{\"name\":\"k\",\"clientURLs\":[\"http://h:1\"]}"), text);
        for (byte[] entry : List.of(old, member.build().toByteArray())) {
            InternalRaftRequest read = CommandPayload.ofBytes(entry).request();
            assertEquals(member.getClusterMemberAttrSet(), read.getClusterMemberAttrSet());
            assertEquals(5, read.getHeader().getID());
        }
    }

    @Test
    void encodesAClusterVersionInBothFormats() throws Exception {
        InternalRaftRequest.Builder command = version("3.0.0");
        V2Request.addTo(command);
        assertEquals("3.0.0", command.getClusterVersionSet().getVer());
        assertEquals("3.0.0", CommandPayload.ofBytes(insideOf(command)).request()
                .getClusterVersionSet().getVer());
    }

    /// The request that etcd up to 3.6 reads instead of the rest of the command.
    private static byte[] insideOf(InternalRaftRequest.Builder command) {
        return command.getUnknownFields().getField(2).getLengthDelimitedList().getFirst()
                .toByteArray();
    }

    private static InternalRaftRequest.Builder version(String version) {
        return InternalRaftRequest.newBuilder().setClusterVersionSet(
                ClusterVersionSetRequest.newBuilder().setVer(version));
    }

    @Test
    void doesNotChangeOtherCommands() throws Exception {
        var put = InternalRaftRequest.newBuilder().setPut(
                PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("a")));
        byte[] withId = put.clone().setID(9).build().toByteArray();

        assertEquals(9, CommandPayload.ofBytes(withId).request().getID());
        assertArrayEquals(withId, CommandPayload.ofBytes(withId).bytes());
    }

    @Test
    void aQuorumReadHasNoEffect() throws Exception {
        assertTrue(CommandPayload.parse(request(7, "QGET", "/1/key", "")).request()
                .hasDowngradeVersionTest());
    }

    @Test
    void onlyAPutOfExactlyThesePathsIsTranslated() throws Exception {
        for (byte[] entry : List.of(request(7, "DELETE", "/0/version", "3.4.0"),
                request(7, "DELETE", "/0/members/1/attributes", "{}"),
                request(7, "PUT", "/1/members/1/attributes", "{}"),
                request(7, "PUT", "/0/members/1/otherthing", "{}"))) {
            assertThrows(V2Request.KeyChange.class, () -> CommandPayload.parse(entry));
        }
    }

    @Test
    void tellsEtcdsPublicationFromThatOfAnEarlyKvd() throws Exception {
        byte[] ofEtcd = request(7, "PUT", "/0/members/1/attributes", "{}");
        byte[] ofKvd = Arrays.copyOf(ofEtcd, ofEtcd.length - REST.length() / 2);

        assertTrue(V2Request.accompanies(CommandPayload.parse(ofEtcd).request()));
        assertFalse(V2Request.accompanies(CommandPayload.parse(ofKvd).request()));
    }

    @Test
    void aCommandInBothFormatsIsReadInTheNewerOne() throws Exception {
        InternalRaftRequest.Builder command = version("3.0.0");
        command.getHeaderBuilder().setUsername("root");
        V2Request.addTo(command);

        assertEquals(command.build(),
                CommandPayload.parse(command.build().toByteArray()).request());
    }

    @Test
    void anEmptyEntryIsAnEmptyCommand() throws Exception {
        assertEquals(InternalRaftRequest.getDefaultInstance(),
                CommandPayload.parse(new byte[0]).request());
    }

    @Test
    void refusesARequestWithoutAMethodAndAStrayEndOfAGroup() {
        assertThrows(InvalidProtocolBufferException.class,
                () -> CommandPayload.parse(request(7, "", "/1/key", "")));
        assertThrows(InvalidProtocolBufferException.class,
                () -> CommandPayload.parse(new byte[] {0x1c}));
    }
}
