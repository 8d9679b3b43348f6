package kv.client.values;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.v3lockpb.LockResponse;
import kv.testing.ProtobufInputs;
import org.junit.jupiter.api.Test;

class KubernetesObjectTest {

    private static final HexFormat HEX = HexFormat.of();

    private static Optional<KubernetesObject> unlessRefused(Callable<KubernetesObject> decoder)
            throws Exception {
        try {
            return Optional.of(decoder.call());
        } catch (InvalidProtocolBufferException refused) {
            return Optional.empty();
        }
    }

    /// Like the envelope, a `LockResponse` has a message and bytes. That message keeps the two
    /// texts as unknown fields, and a `RangeRequest` has their numbers.
    private static KubernetesObject byLibrary(byte[] input) throws InvalidProtocolBufferException {
        LockResponse envelope = LockResponse.parseFrom(input);
        RangeRequest type = RangeRequest.parseFrom(envelope.getHeader().toByteString());
        return new KubernetesObject(
                type.getKey().toStringUtf8(), type.getRangeEnd().toStringUtf8(), envelope.getKey());
    }

    @Test
    void theEnvelopeIsReadAsByTheLibrary() throws Exception {
        List<byte[]> envelopes = new ArrayList<>();
        for (byte[] type : ProtobufInputs.variants(1, 30,
                List.of(HEX.parseHex("0a0276311203506f64"), HEX.parseHex("12034a6f62")))) {
            envelopes.add(HEX.parseHex(HEX.formatHex(ProtobufInputs.field(1, type)) + "12020a00"));
        }
        for (byte[] input : ProtobufInputs.variants(2, 10_000, envelopes)) {
            ByteString value = ByteString.copyFromUtf8("k8s\0").concat(ByteString.copyFrom(input));
            assertEquals(unlessRefused(() -> byLibrary(input)),
                    unlessRefused(() -> KubernetesObject.parse(value)), () -> HEX.formatHex(input));
        }
    }
}
