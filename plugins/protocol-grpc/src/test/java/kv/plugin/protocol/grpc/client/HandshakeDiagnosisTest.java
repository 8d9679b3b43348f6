package kv.plugin.protocol.grpc.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.service.AwaitedReply;
import kv.api.service.ClientCall;
import kv.api.service.KvService;
import kv.api.spi.client.ClientOptions;
import kv.plugin.protocol.grpc.GrpcClientProvider;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class HandshakeDiagnosisTest {

    private static final int PREFACE_BYTES = 24;
    private static final byte[] SETTINGS_FRAME = {0, 0, 0, 4, 0, 0, 0, 0, 0};
    private static final int DATA_TYPE = 0;

    /// A write that was sent may have been made, so its error must not claim otherwise.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aClosedConnectionIsAFailedHandshakeOnlyIfNothingWasSent(boolean sent) throws IOException {
        try (var server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
                var session = new GrpcClientProvider()
                        .connect(ClientOptions.to(List.of("127.0.0.1:" + server.getLocalPort())))) {
            var reply = new AwaitedReply<PutResponse>();
            session.services().find(KvService.class).orElseThrow()
                    .put(ClientCall.unlimited(), PutRequest.getDefaultInstance(), reply);
            try (Socket client = server.accept()) {
                if (sent) {
                    readRequest(client);
                }
            }
            String error = assertThrows(KvException.class, reply::await).getMessage();
            assertEquals(!sent, error.startsWith("handshake failed: "), error);
        }
    }

    private static void readRequest(Socket client) throws IOException {
        client.getOutputStream().write(SETTINGS_FRAME);
        var frames = new DataInputStream(client.getInputStream());
        frames.skipNBytes(PREFACE_BYTES);
        int lengthAndType;
        do {
            lengthAndType = frames.readInt();
            frames.skipNBytes(Byte.BYTES + Integer.BYTES + (lengthAndType >>> Byte.SIZE));
        } while ((byte) lengthAndType != DATA_TYPE);
    }
}
