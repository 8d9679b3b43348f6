package kv.member.call.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.method.Method;
import kv.api.method.Methods;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.DeleteRangeResponse;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.report.AuditReport;
import kv.api.spi.audit.AuditRecord;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.log.OutputQueue;
import kv.member.log.RotatingFile;
import kv.member.loop.Clock;
import kv.store.file.DiskFiles;
import kv.store.file.FileAccess;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class AuditRecorderTest implements Clock {
    private static final FileAccess DISK = DiskFiles.INSTANCE;
    private static final AuditRecorder.Caller ALICE =
            new AuditRecorder.Caller("alice", "10.0.0.7:1", "");

    private final AuditRecorder audit =
            new AuditRecorder("m1", true, 1 << 20, this, MetricRegistry.none());
    private final List<AuditRecord> records = new ArrayList<>();
    private final List<Runnable> delayed = new ArrayList<>();
    private long nowNs;

    @TempDir
    Path directory;

    @Override
    public long nowNs() {
        return nowNs;
    }

    @Override
    public long unixMs() {
        return 0;
    }

    @Override
    public void after(long delayMs, Runnable task) {
        delayed.add(task);
    }

    private void put(long revision) {
        audit.recordSuccess(ALICE, "KV/Put",
                PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build(),
                PutResponse.newBuilder().setHeader(header(revision)).build(), LeaseKeys.NONE);
    }

    private void deleteRange(long revision, long deleted) {
        audit.recordSuccess(ALICE, "KV/DeleteRange", DeleteRangeRequest.newBuilder()
                .setKey(ByteString.copyFrom(new byte[] {'a', '\\', '\n', (byte) 0xff}))
                .setRangeEnd(ByteString.copyFromUtf8("é")).build(),
                DeleteRangeResponse.newBuilder().setHeader(header(revision)).setDeleted(deleted)
                        .build(), LeaseKeys.NONE);
    }

    private static ResponseHeader header(long revision) {
        return ResponseHeader.newBuilder().setRevision(revision).build();
    }

    /// A request with a mark in every field that holds a value or a password.
    private static Message withSecrets(Message.Builder request, int depth) {
        for (FieldDescriptor field : request.getDescriptorForType().getFields()) {
            String text = field.getName().matches("(?i)value|.*password|.*token") ? "SECRET"
                    : field.getName().equals("peerURLs") ? "http://u:SECRET@host" : "plain";
            Object value = switch (field.getJavaType()) {
                case STRING -> text;
                case BYTE_STRING -> ByteString.copyFromUtf8(text);
                case MESSAGE -> depth == 0 || field.getName().equals("request_txn") ? null
                        : withSecrets(request.newBuilderForField(field), depth - 1);
                default -> null;
            };
            if (value != null) {
                request.setField(field, field.isRepeated() ? List.of(value) : value);
            }
        }
        return request.build();
    }

    @Test
    void recordsEveryMethodThatChangesSomethingAndNoSecret() throws IOException {
        audit.addSink("test", records::addAll, Runnable::run);
        List<String> unrecorded = new ArrayList<>();
        for (Method<?, ?, ?> method : Methods.ALL) {
            Message request = withSecrets(
                    ((Message) method.requests().parseFrom(new byte[0])).toBuilder(), 3);
            if (audit.covers(request)) {
                audit.recordRefusal(ALICE, "", request,
                        new KvException(ErrorCode.PERMISSION_DENIED));
            } else if (method.fullName().startsWith("etcdserverpb.")) {
                unrecorded.add(method.fullName().replaceFirst(".*/", ""));
            }
        }
        assertEquals(Set.of("Range", "RangeStream", "Watch", "LeaseKeepAlive", "LeaseTimeToLive",
                "LeaseLeases", "MemberList", "Alarm", "Status", "Hash", "HashKV", "AuthStatus",
                "Authenticate", "UserGet", "UserList", "RoleGet", "RoleList"),
                Set.copyOf(unrecorded));
        assertTrue(records.toString().contains("user=plain"));
        assertFalse(records.toString().contains("SECRET"), records::toString);
    }

    @Test
    void aHungSinkLosesCountedWritesButNeitherDeletionsNorTheRecordsOfOthers() {
        var tasks = new ArrayDeque<Runnable>();
        List<AuditRecord> late = new ArrayList<>();
        OutputQueue<AuditRecord> hung = audit.addSink("hung", late::addAll, tasks::add);
        audit.addSink("quick", records::addAll, Runnable::run);
        LongStream.rangeClosed(1, 3_000).forEach(this::put);
        deleteRange(3_001, 5);
        assertEquals(3_001, records.size());
        assertTrue(hung.lostCount() > 0);
        tasks.remove().run();
        assertEquals("records=" + hung.lostCount(), late.getFirst().detail());
        assertEquals(3_001 - hung.lostCount() + 1, late.size());
        assertEquals(List.of(new AuditRecord.Keys("a\\\\\\x0a\\xff", "é")), late.getLast().keys());
    }

    private List<Long> search(OutputQueue<AuditRecord> queue, String request) {
        return AuditSearch.answer(DISK, directory.resolve("audit.log"), queue,
                JsonParser.parseString(request).getAsJsonObject())
                .records().stream().map(AuditReport.Line::revision).toList();
    }

    private OutputQueue<AuditRecord> toFile(long maxBytes) {
        var ticks = new AtomicLong();
        return audit.addSink("file", new AuditFile(DISK, directory.resolve("audit.log"), maxBytes,
                () -> Instant.ofEpochMilli(ticks.incrementAndGet())), Runnable::run);
    }

    @Test
    void findsTheCallThatHasMadeARevisionInRotatedFiles() throws IOException {
        OutputQueue<AuditRecord> queue = toFile(5 * 1_000);
        LongStream.rangeClosed(1, 15).forEach(this::put);
        deleteRange(15, 0);
        assertTrue(RotatingFile.full(directory.resolve("audit.log")).size() >= 2);
        assertEquals(List.of(15L, 1L), search(queue, "{revisions:[1,15,99]}"));
        assertEquals(List.of(15L, 15L, 14L, 13L, 12L, 11L, 10L, 9L), search(queue, "{limit:8}"));
    }

    @Test
    void aFloodOfRefusalsIsCountedAndHidesNothingElse() {
        audit.addSink("test", records::addAll, Runnable::run);
        var nobody = new AuditRecorder.Caller("", "10.0.0.8:1", "");
        var denied = new KvException(ErrorCode.USER_EMPTY);
        PutRequest put = PutRequest.newBuilder().setKey(ByteString.copyFrom(new byte[512])).build();
        for (int i = 0; i < 500; i++) {
            audit.recordRefusal(nobody, "KV/Put", put, denied);
            audit.recordChange(nobody, "kvd/set-limit", "{}", denied);
        }
        int kept = records.size();
        assertEquals(10_485, records.stream().mapToInt(AuditFile::sizeBytes).sum(), 3_000);

        records.clear();
        audit.recordRefusal(ALICE, "denied", put, new KvException(ErrorCode.PERMISSION_DENIED));
        audit.recordRefusal(nobody, "timed out", put, new KvException(ErrorCode.TIMEOUT));
        deleteRange(2, 1);
        delayed.forEach(Runnable::run);
        nowNs += TimeUnit.HOURS.toNanos(1);
        audit.recordRefusal(nobody, "later", put, denied);
        assertEquals(List.of("denied", "timed out", "KV/DeleteRange", "audit/Omitted", "later"),
                records.stream().map(AuditRecord::call).toList());
        assertEquals("refusals=" + (1_000 - kept), records.get(3).detail());
    }

    @Test
    void aDeviceIsNeitherRotatedNorSearched() throws IOException {
        Path link = Files.createSymbolicLink(directory.resolve("audit.log"), Path.of("/dev/null"));
        var tasks = new ArrayDeque<Runnable>();
        OutputQueue<AuditRecord> queue = audit.addSink(
                "file", new AuditFile(DISK, link, 5, () -> Instant.EPOCH), tasks::add);
        LongStream.rangeClosed(1, 300).forEach(this::put);
        tasks.remove().run();
        assertTrue(Files.isSymbolicLink(link));
        assertEquals(0, queue.lostCount());
        assertTrue(assertThrows(KvException.class, () -> search(queue, "{}")).getMessage()
                .contains("where that is collected"));
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aPipeStaysOpenForItsReaderAndWaitsForTheNextOne() throws Exception {
        Path pipe = directory.resolve("audit.log");
        assertEquals(0, new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor());
        OutputQueue<AuditRecord> queue = audit.addSink("file",
                new AuditFile(DISK, pipe, 5, () -> Instant.EPOCH),
                Thread.ofPlatform().daemon()::start);
        put(1);
        try (BufferedReader collector = Files.newBufferedReader(pipe)) {
            assertTrue(collector.readLine().contains("\"revision\":1,"));
            queue.await(60_000);
            put(2);
            assertTrue(collector.readLine().contains("\"revision\":2,"));
        }
        put(3);
        try (BufferedReader next = Files.newBufferedReader(pipe)) {
            queue.close();
            assertTrue(next.readLine().contains("\"revision\":3,"));
            assertNull(next.readLine());
        }
        assertEquals(0, queue.lostCount());
    }

    @Test
    void continuesAfterALineThatACrashHasCut() throws IOException {
        Files.writeString(directory.resolve("audit.log"),
                "{\"time\":\"x\",\"keys\":[{\"key\":\"a\"}");
        OutputQueue<AuditRecord> queue = toFile(1 << 20);
        put(7);
        assertEquals(List.of(7L), search(queue, "{}"));
    }
}
