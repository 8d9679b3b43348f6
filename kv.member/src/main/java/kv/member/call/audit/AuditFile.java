package kv.member.call.audit;

import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import kv.api.report.AuditReport;
import kv.api.report.ReportJson;
import kv.api.spi.audit.AuditRecord;
import kv.api.spi.audit.AuditSink;
import kv.member.config.LogRotation;
import kv.member.log.NamedPipe;
import kv.member.log.RotatingFile;
import kv.member.log.StandardStream;
import kv.store.file.FileAccess;

/// Appends each record to a file as one line of JSON. The file is created with the first record,
/// and is open only during a write, so it may be moved or deleted at any time. A [NamedPipe] and a
/// [StandardStream] stay open.
public final class AuditFile implements AuditSink {
    private static final int FILE_COUNT = 5;
    private static final int WRITE_CHARS = 16 << 10;

    private final FileAccess files;
    private final Path file;
    private final LogRotation rotation;
    private final InstantSource clock;
    private final NamedPipe pipe;
    private final Optional<OutputStream> standardStream;
    /// False until a write has succeeded: a crash or a full disk may have cut the last line.
    private boolean lastLineComplete;

    /// @param maxBytes the size of this file and its predecessors together
    public AuditFile(FileAccess files, Path file, long maxBytes, InstantSource clock) {
        this.files = files;
        this.file = file;
        this.rotation = new LogRotation(maxBytes / FILE_COUNT, 0, FILE_COUNT - 1, false, false);
        this.clock = clock;
        pipe = new NamedPipe(file);
        standardStream = StandardStream.at(file);
    }

    @Override
    public void write(List<AuditRecord> records) throws IOException {
        if (standardStream.isPresent() || NamedPipe.isAt(file)) {
            write(records, "", standardStream.orElse(pipe));
            return;
        }
        files.withPath(file, reached -> {
            append(records, reached);
            return null;
        });
    }

    private void append(List<AuditRecord> records, Path reached) throws IOException {
        String start = lastLineComplete || endsWithLine(reached) ? "" : "\n";
        lastLineComplete = false;
        try (var out = new RotatingFile(reached, rotation, clock, false, Runnable::run)) {
            write(records, start, out);
        }
        lastLineComplete = true;
    }

    private static void write(List<AuditRecord> records, String start, OutputStream out)
            throws IOException {
        var lines = new StringBuilder(start);
        for (int at = 0; at < records.size(); at++) {
            lines.append(json(records.get(at))).append('\n');
            if (lines.length() >= WRITE_CHARS || at == records.size() - 1) {
                out.write(lines.toString().getBytes(StandardCharsets.UTF_8));
                lines.setLength(0);
            }
        }
    }

    @Override
    public void close() {
        try {
            pipe.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean endsWithLine(Path file) throws IOException {
        if (!Files.isRegularFile(file) || Files.size(file) == 0) {
            return true;
        }
        try (var content = new RandomAccessFile(file.toFile(), "r")) {
            content.seek(content.length() - 1);
            return content.read() == '\n';
        }
    }

    /// The size of a record's line.
    static int sizeBytes(AuditRecord record) {
        return json(record).getBytes(StandardCharsets.UTF_8).length + 1;
    }

    /// Formats a record as JSON, without the fields that do not apply.
    private static String json(AuditRecord record) {
        List<AuditReport.Keys> keys = record.keys().stream()
                .map(range -> new AuditReport.Keys(range.key(), nullIfEmpty(range.end()))).toList();
        boolean hasRevision = record.revision() != 0;
        return ReportJson.text(new AuditReport.Line(record.time().toString(), record.member(),
                record.user(), record.address(), nullIfEmpty(record.forwardedFor()), record.call(),
                keys.isEmpty() ? null : keys, nullIfEmpty(record.detail()),
                hasRevision ? record.changed() : null, hasRevision ? record.revision() : null,
                record.result()));
    }

    private static String nullIfEmpty(String text) {
        return text.isEmpty() ? null : text;
    }
}
