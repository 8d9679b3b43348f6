package kv.member.call.audit;

import com.google.gson.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.report.AuditQuery;
import kv.api.report.AuditReport;
import kv.api.report.ReportJson;
import kv.member.log.OutputQueue;
import kv.member.log.RotatingFile;
import kv.store.file.FileAccess;

/// One search in the files of an [AuditFile], from the newest file on. Used by one thread.
public final class AuditSearch {
    private static final int MAX_RECORDS = 1_000;
    private static final int DEFAULT_RECORDS = 100;
    private static final int MAX_CHARS = 1 << 20;
    private static final long WAIT_MS = 500;
    /// The JSON text before a record's revision. No string value can contain it, because its quotes
    /// would be escaped.
    private static final String REVISION_FIELD = "\"revision\":";

    /// The revisions to search for; null to match all records.
    private final NavigableSet<Long> revisions;
    private final List<AuditReport.Line> found = new ArrayList<>();
    private int remainingRecords;
    private int remainingChars = MAX_CHARS;

    private AuditSearch(AuditQuery query) {
        remainingRecords =
                query.limit() == null ? DEFAULT_RECORDS : Math.clamp(query.limit(), 0, MAX_RECORDS);
        revisions = query.revisions() == null ? null : new TreeSet<>(query.revisions());
    }

    /// Answers the call `audit`: the newest `limit` records, or those that have changed keys at
    /// one of `revisions`. Blocks.
    ///
    /// @param queue the queue of records that wait to be written to the file
    public static AuditReport answer(
            FileAccess files, Path file, OutputQueue<?> queue, JsonObject request) {
        var search = new AuditSearch(ReportJson.read(request, AuditQuery.class));
        queue.await(WAIT_MS);
        try {
            if (RotatingFile.isStream(file)) {
                throw new KvException(StatusCode.FAILED_PRECONDITION,
                        "it writes its audit to " + file + "; read it where that is collected");
            }
            files.withPath(file, reached -> {
                search.readAll(reached);
                return null;
            });
        } catch (IOException e) {
            throw new KvException(StatusCode.DATA_LOSS, "kvd: cannot read the audit file: " + e);
        }
        return new AuditReport(queue.lostCount(), search.found);
    }

    private void readAll(Path current) throws IOException {
        List<Path> files = new ArrayList<>(RotatingFile.full(current));
        files.addFirst(current);
        for (Path file : files) {
            if (remainingRecords == 0 || Files.isRegularFile(file) && !read(file)) {
                return;
            }
        }
    }

    /// @return whether the search must continue in older files
    private boolean read(Path file) throws IOException {
        var newest = new ArrayDeque<String>();
        long chars = 0;
        long highest = 0;
        boolean full = false;
        try (var lines = new BufferedReader(
                new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                long revision = revision(line);
                highest = Math.max(highest, revision);
                if (isWanted(line, revision)) {
                    newest.addFirst(line);
                    chars += line.length();
                }
                while (newest.size() > remainingRecords || chars > remainingChars) {
                    chars -= newest.removeLast().length();
                    full = true;
                }
            }
        }
        newest.forEach(this::add);
        return !full && (revisions == null || highest == 0 || revisions.floor(highest) != null);
    }

    private boolean isWanted(String line, long revision) {
        return line.endsWith("\"}") && (revisions == null
                || revisions.contains(revision) && !line.contains("\"changed\":0,"));
    }

    /// The revision in a line, without parsing all of it; 0 if it has none.
    private static long revision(String line) {
        int at = line.lastIndexOf(REVISION_FIELD);
        long revision = 0;
        for (int digit = at + REVISION_FIELD.length(); at >= 0 && digit < line.length()
                && Character.isDigit(line.charAt(digit)); digit++) {
            revision = 10 * revision + Character.digit(line.charAt(digit), 10);
        }
        return revision;
    }

    private void add(String line) {
        ReportJson.readLine(line, AuditReport.Line.class).filter(record -> record.time() != null)
                .ifPresent(record -> {
                    found.add(record);
                    remainingRecords--;
                    remainingChars -= line.length();
                });
    }
}
