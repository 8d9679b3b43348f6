package kv.transport.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import javax.net.ssl.SSLEngine;
import kv.transport.tls.file.TestAuthority;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyRenewalTest {

    private static final int MESSAGE_BYTES = 1_000;

    /// The client sends no data, so each of its records is the response to a key update.
    @ParameterizedTest
    @CsvSource({"TLSv1.3, 10", "TLSv1.2, 0"})
    void keysAreRenewedByTheSentBytes(String version, int updateCount, @TempDir Path folder)
            throws IOException {
        var authority = new TestAuthority(folder);
        authority.issue("own", "own", "localhost");
        SSLEngine engine = TlsContext.forServer(authority.settings("own"), TlsProvider.JAVA)
                .engine(false, List.of());
        engine.setEnabledProtocols(new String[] {version});
        var server = new EmbeddedChannel(new KeyRenewingHandler(engine, 10 * MESSAGE_BYTES));
        var client = new EmbeddedChannel(
                TlsContext.forClient(authority.strangerSettings()).connect("localhost", 1));
        while (deliver(client, server)) {
            deliver(server, client);
        }

        int responseCount = 0;
        for (int i = 0; i < 100; i++) {
            server.writeOutbound(Unpooled.wrappedBuffer(new byte[MESSAGE_BYTES]));
            deliver(server, client);
            ByteBuf received = client.readInbound();
            assertEquals(MESSAGE_BYTES, received.readableBytes());
            received.release();
            responseCount += deliver(client, server) ? 1 : 0;
        }
        assertEquals(updateCount, responseCount);
        client.finishAndReleaseAll();
        server.finishAndReleaseAll();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            AES/GCM/NoPadding KeyUpdate 2^20, ChaCha20-Poly1305 KeyUpdate 2^10 | 1048576
            aes/gcm/nopadding keyupdate 5000                                   | 5000
            AES/GCM/NoPadding KeyUpdate 2^62                                   | 137438953472
            AES/GCM/NoPadding KeyUpdate 0                                      | 137438953472
            ''                                                                 | 137438953472
            """)
    void theSecurityPropertyCanOnlyLowerTheLimit(String limits, long bytes) {
        assertEquals(bytes, KeyLimits.bytesPerKey(limits));
    }

    /// @return whether there were bytes to deliver
    private static boolean deliver(EmbeddedChannel from, EmbeddedChannel to) {
        boolean delivered = false;
        for (ByteBuf bytes = from.readOutbound(); bytes != null; bytes = from.readOutbound()) {
            delivered |= bytes.isReadable();
            to.writeInbound(bytes);
        }
        return delivered;
    }
}
