package kv.member.consensus.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RequestHeader;
import kv.member.loop.LoopThread;
import kv.testing.ProtobufInputs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Compares the decoders of entries with the library.
class EntryDecodersTest {

    private static final HexFormat HEX = HexFormat.of();
    private static final byte[] VERSION = request("/0/version", "3.4.0");
    private static final byte[] ATTRIBUTES = request("/0/members/7/attributes", "{\"name\":\"a\"}");

    private static byte[] request(String path, String value) {
        return HEX.parseHex("0805" + text(2, "PUT") + text(3, path) + text(4, value) + "2800");
    }

    private static String text(int field, String text) {
        return HEX.formatHex(ProtobufInputs.field(field, text.getBytes(StandardCharsets.UTF_8)));
    }

    private static <T> Optional<T> unlessRefused(Callable<T> decoder) throws Exception {
        try {
            return Optional.of(decoder.call());
        } catch (InvalidProtocolBufferException refused) {
            return Optional.empty();
        }
    }

    private static V2Request byLibrary(byte[] request) throws InvalidProtocolBufferException {
        UnknownFieldSet fields = UnknownFieldSet.parseFrom(request);
        return new V2Request(fields.getField(1).getVarintList().stream().reduce(0L, (a, b) -> b),
                lastText(fields, 2), lastText(fields, 3), lastText(fields, 4));
    }

    private static String lastText(UnknownFieldSet fields, int number) {
        return fields.getField(number).getLengthDelimitedList().stream()
                .reduce(ByteString.EMPTY, (a, b) -> b).toStringUtf8();
    }

    @Test
    void aV2RequestIsReadAsByTheLibrary() throws Exception {
        for (byte[] input : ProtobufInputs.variants(1, 10_000, List.of(VERSION, ATTRIBUTES))) {
            assertEquals(unlessRefused(() -> byLibrary(input)),
                    unlessRefused(() -> V2Request.decode(input)), () -> HEX.formatHex(input));
        }
    }

    @Test
    void aProposalThatIsAcceptedIsAppliedAsTheLibraryReadsIt() throws Exception {
        byte[] put = InternalRaftRequest.newBuilder().setID(3)
                .setPut(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")))
                .build().toByteArray();
        int versions = 0;
        for (byte[] entry : ProtobufInputs.variants(2, 2_000, List.of(VERSION, put))) {
            Optional<InternalRaftRequest> accepted =
                    unlessRefused(() -> CommandPayload.parse(entry).request());
            if (accepted.isEmpty()) {
                continue;
            }
            InternalRaftRequest command = CommandPayload.ofBytes(entry).request();
            assertEquals(accepted.get(), command);
            if (command.hasClusterVersionSet()) {
                V2Request request = byLibrary(entry);
                assertEquals(request.value(), command.getClusterVersionSet().getVer());
                assertEquals(RequestHeader.newBuilder().setID(request.id()).build(),
                        command.getHeader());
                versions++;
            } else {
                assertEquals(InternalRaftRequest.parseFrom(entry), command, HEX.formatHex(entry));
            }
        }
        assertTrue(versions > 50, "versions: " + versions);
    }

    @Test
    void aMalformedV2RequestIsNotProposedButAppliedIfItIsCommitted() throws Exception {
        String inside = HEX.formatHex(ProtobufInputs.field(2, VERSION));
        String value = text(4, "3.4.0");
        for (String hex : List.of(inside + "ff", inside + inside,
                HEX.formatHex(VERSION).replace(value, "26" + value.substring(2)),
                HEX.formatHex(VERSION) + "0d86808000")) {
            byte[] entry = HEX.parseHex(hex);
            assertThrows(
                    InvalidProtocolBufferException.class, () -> CommandPayload.parse(entry), hex);
            assertEquals("3.4.0",
                    CommandPayload.ofBytes(entry).request().getClusterVersionSet().getVer());
        }
        for (String hex : List.of(inside, HEX.formatHex(VERSION) + text(2, "PUT"))) {
            assertEquals("3.4.0", CommandPayload.parse(HEX.parseHex(hex)).request()
                    .getClusterVersionSet().getVer());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /0/members/7/attributes | {"clientURLs":1}
            /0/members/7/attributes | {"clientURLs":[null]}
            /0/members/7/attributes | {"name":{}}
            /0/members/attributes   | {}
            """)
    void attributesOfTheWrongShapeAreRefused(String path, String value) {
        assertThrows(InvalidProtocolBufferException.class,
                () -> CommandPayload.parse(request(path, value)));
    }

    /// A put with unknown groups, which has this many levels.
    private static byte[] nested(int depth) {
        return ProtobufInputs.field(InternalRaftRequest.PUT_FIELD_NUMBER,
                HEX.parseHex("7b".repeat(depth - 1) + "7c".repeat(depth - 1)));
    }

    private static boolean decodesOnStack(long stackBytes, Callable<InternalRaftRequest> decoder)
            throws Exception {
        var task = new FutureTask<>(() -> unlessRefused(decoder).isPresent());
        Thread.ofPlatform().stackSize(stackBytes).start(task);
        return task.get();
    }

    @ParameterizedTest
    @CsvSource({"400, true", "10000, true", "10001, false", "1000000, false"})
    void noDepthOverflowsAStack(int depth, boolean valid) throws Exception {
        byte[] entry = nested(depth);
        assertEquals(valid, decodesOnStack(512 << 10, () -> CommandPayload.parse(entry).request()));
        assertEquals(valid, decodesOnStack(
                LoopThread.STACK_BYTES, () -> CommandPayload.ofBytes(entry).request()));
    }
}
