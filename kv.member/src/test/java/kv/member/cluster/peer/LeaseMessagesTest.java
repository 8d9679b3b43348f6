package kv.member.cluster.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.InvalidProtocolBufferException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import kv.api.pb.etcdserverpb.LeaseRevokeResponse;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.testing.ProtobufInputs;
import org.junit.jupiter.api.Test;

class LeaseMessagesTest {

    private static Optional<ResponseHeader> unlessRefused(Callable<ResponseHeader> decoder)
            throws Exception {
        try {
            return Optional.of(decoder.call());
        } catch (InvalidProtocolBufferException refused) {
            return Optional.empty();
        }
    }

    /// The library's `LeaseRevokeResponse` also has a message as its only field.
    @Test
    void unwrapsAsTheLibraryDoes() throws Exception {
        List<byte[]> wrapped = new ArrayList<>();
        ProtobufInputs.variants(1, 30, List.of(
                ResponseHeader.newBuilder().setClusterId(1).setRevision(300).build().toByteArray(),
                ResponseHeader.newBuilder().setMemberId(-1).build().toByteArray()))
                .forEach(inner -> wrapped.add(ProtobufInputs.field(1, inner)));
        // Two halves of one field.
        wrapped.add(HexFormat.of().parseHex("0a01080a0105"));
        for (byte[] input : ProtobufInputs.variants(2, 10_000, wrapped)) {
            assertEquals(unlessRefused(() -> LeaseRevokeResponse.parseFrom(input).getHeader()),
                    unlessRefused(() -> ResponseHeader.parseFrom(LeaseMessages.unwrap(input))),
                    () -> HexFormat.of().formatHex(input));
        }
    }
}
