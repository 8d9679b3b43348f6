package kv.plugin.backup.s3;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import kv.api.spi.backup.BackupTarget;
import kv.api.spi.backup.StoredObject;
import kv.tck.backup.BackupTargetContract;
import kv.testing.Polling;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class S3TargetTest extends BackupTargetContract {

    private static final Duration LONG_TIMEOUT = Duration.ofMinutes(1);

    private LoopbackS3 server;

    /// With these properties, the SDK contacts no other host for credentials.
    @BeforeAll
    static void giveCredentials() {
        System.setProperty("aws.disableEc2Metadata", "true");
        System.setProperty("aws.accessKeyId", "test");
        System.setProperty("aws.secretAccessKey", "test");
        System.setProperty("sun.net.httpserver.nodelay", "true");
    }

    @AfterEach
    void stopServer() {
        server.close();
    }

    @Override
    protected BackupTarget open() throws IOException {
        if (server == null) {
            server = new LoopbackS3();
        }
        return open("b/kvd", server.port(), LONG_TIMEOUT);
    }

    private static BackupTarget open(String place, int port, Duration timeout) {
        URI url = URI.create("s3://" + place + "?region=test&endpoint=http://127.0.0.1:" + port);
        return new S3Target(new S3Bucket(S3Url.parse(url), timeout, Optional.empty()));
    }

    @Override
    protected int largeSize() {
        return UploadPartBuffer.MIN_CAPACITY_BYTES + 1;
    }

    @Test
    void aListWithoutATokenIsContinuedOrFails() throws IOException {
        try (BackupTarget target = open()) {
            for (int i = 0; i < 8; i++) {
                server.objects.put("kvd/" + i, new byte[1]);
            }
            server.omitsTokens = true;
            assertEquals(8, target.list("").size());
            server.repeatsPages = true;
            assertThrows(IOException.class, () -> target.list(""));
        }
    }

    @Test
    void aFullPartIsSentAtOnceAndFreedAfterAFailure() throws IOException {
        try (BackupTarget target = open()) {
            assertThrows(IOException.class, () -> target.write("a", out -> {
                out.write(new byte[largeSize()]);
                assertEquals(UploadPartBuffer.MIN_CAPACITY_BYTES,
                        server.uploads.get("kvd/a").size());
                throw new IOException();
            }));
        }
        assertEquals(Map.of(), server.uploads);
    }

    @Test
    void thePartsOfALargeObjectAreLargeEnoughThatTenThousandSuffice() throws IOException {
        try (BackupTarget target = open()) {
            target.write("a", BackupTarget.Content.withEstimate(100_000_000_000L, out -> {
                out.write(new byte[12_000_000]);
                int partBytes = server.uploads.get("kvd/a").size();
                assertTrue(10_000L * partBytes > 105_000_000_000L);
                out.write(new byte[12_000_000]);
                assertEquals(2 * partBytes, server.uploads.get("kvd/a").size());
            }));
        }
    }

    private byte[] storeRanges(int laterCount) {
        byte[] content = new byte[(1 + 3 * laterCount << 20) - 5];
        new Random(1).nextBytes(content);
        server.objects.put("kvd/a", content);
        return content;
    }

    @Test
    void readsEightRangesAheadOnceTheFirstIsUsedUp() throws IOException {
        byte[] content = storeRanges(10);
        int skipped = (1 << 20) + 1;
        try (BackupTarget target = open(); InputStream in = target.readAhead("a")) {
            in.readNBytes(skipped - 1);
            assertEquals(1, server.rangeCount.get());
            in.readNBytes(1);
            Polling.await("eight more requests", () -> server.rangeCount.get() == 1 + 8);
            assertArrayEquals(
                    Arrays.copyOfRange(content, skipped, content.length), in.readAllBytes());
            assertEquals(1 + 10, server.rangeCount.get());
        }
    }

    @Test
    void aSkipOrAFailureDropsWhatWasReadAhead() throws IOException {
        byte[] content = storeRanges(4);
        try (BackupTarget target = open(); InputStream in = target.readAhead("a")) {
            in.readNBytes(2 << 20);
            in.skipNBytes(3 << 20);
            server.objects.put("kvd/a", content.clone()); // has another ETag
            assertThrows(IOException.class, in::read);
            server.objects.put("kvd/a", content);
            assertArrayEquals(
                    Arrays.copyOfRange(content, 5 << 20, content.length), in.readAllBytes());
        }
    }

    @Test
    void skippedBytesAreNotDownloaded() throws IOException {
        byte[] content = new byte[2 << 20];
        content[content.length - 2] = 7;
        server.objects.put("kvd/a", content);
        try (BackupTarget target = open(); InputStream in = target.read("a")) {
            server.objects.clear();
            in.skipNBytes(5);
            in.skipNBytes(content.length - 7);
            server.objects.put("kvd/a", content);

            assertEquals(7, in.read());
            assertEquals(1, in.skip(9));
            assertEquals(-1, in.read());
        }
    }

    @Test
    void onlyObjectsOfItsPathAreListed() throws IOException {
        for (String key : List.of("kvd/", "kvd/a", "kvd2/b", "other")) {
            server.objects.put(key, new byte[2]);
        }
        try (BackupTarget target = open()) {
            assertEquals(List.of(new StoredObject("a", 2)), target.list("", "", 1));
            assertEquals(1, target.list("").size());
        }
    }

    @Test
    void aBrokenResponseIsRepeatedAndTwoContentsAreNotMixed() throws IOException {
        byte[] content = new byte[2 << 20];
        new Random(1).nextBytes(content);
        server.objects.put("kvd/a", content);
        try (BackupTarget target = open(); InputStream first = target.read("a");
                InputStream second = target.read("a")) {
            server.responsesToBreak.set(1);
            assertArrayEquals(content, first.readAllBytes());
            server.objects.put("kvd/a", new byte[content.length]);
            assertFails("Precondition", () -> second.transferTo(OutputStream.nullOutputStream()));
        }
    }

    @Test
    void theRefusalOfAProxyNamesTheSetting() throws IOException {
        try (BackupTarget target = open()) {
            Map.of(413, "must allow 8 MiB", 407, "PASSWORD@ in HTTP_PROXY", 403, "URL's endpoint")
                    .forEach((status, advice) -> {
                        server.proxyStatus = status;
                        assertFails(advice, () -> target.write("a", new byte[1]));
                    });
        }
    }

    @Test
    void aMissingBucketIsNoMissingObject() throws IOException {
        try (BackupTarget target = open("absent", server.port(), LONG_TIMEOUT)) {
            assertFails("cannot read s3://absent/a: status 404, NoSuchBucket",
                    () -> target.read("a"));
            assertFails("NoSuchBucket", () -> target.list(""));
            assertFails("NoSuchBucket", () -> target.delete("a"));
        }
    }

    @Test
    void aServerThatDoesNotReadEndsAWriteInTime() throws IOException {
        try (var silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
                BackupTarget target = open("b", silent.getLocalPort(), Duration.ofMillis(300))) {
            assertFails("s3.timeout",
                    () -> target.write("a", new byte[UploadPartBuffer.MIN_CAPACITY_BYTES]));
        }
    }

    private static void assertFails(String reason, Executable call) {
        String message = assertThrows(IOException.class, call).getMessage();
        assertTrue(message.contains(reason), message);
    }
}
