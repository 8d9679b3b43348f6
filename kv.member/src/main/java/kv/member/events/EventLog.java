package kv.member.events;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import kv.api.events.EventKind;
import kv.api.process.DurableFile;
import kv.api.report.EventRecord;
import kv.api.report.ReportJson;
import kv.member.log.Log;
import kv.member.log.OutputQueue;
import kv.store.file.FileAccess;

/// The newest events of each kind, in memory and in a file with one line of JSON each. Only
/// [#load] waits for the disk. Any thread.
final class EventLog implements AutoCloseable {

    static final int MAX_EVENTS_PER_KIND = 200;
    /// The maximum number of events of one kind about one member, so that a flapping member evicts
    /// only its own events.
    static final int MAX_EVENTS_PER_SUBJECT = 50;
    static final int MAX_APPENDED_LINES = 1_000;
    private static final int MAX_FILE_BYTES = 4 << 20;
    private static final Log LOG = Log.of(EventLog.class);

    private final FileAccess files;
    private final Path file;
    private final OutputQueue<String> queue;
    /// Guarded by this object's lock.
    private final List<EventRecord> events = new ArrayList<>();
    /// Whether the file is missing a change, so that it must be rewritten.
    private final AtomicBoolean needsRewrite = new AtomicBoolean();
    /// The number of lines that were appended since the file was last rewritten, and so may have
    /// made older lines obsolete.
    private volatile int appendedLineCount;

    /// @param threads the executor that writes the file
    EventLog(FileAccess files, Path file, Executor threads) {
        this.files = files;
        this.file = file;
        queue = new OutputQueue<>(new FileOutput(), threads);
    }

    /// Reads the events of earlier runs from the file. Called before the first event is added.
    void load() {
        if (!Files.isRegularFile(file)) {
            return;
        }
        try (InputStream in = files.withPath(file, Files::newInputStream)) {
            String text = new String(in.readNBytes(MAX_FILE_BYTES), StandardCharsets.UTF_8);
            // An event that was queued while the file was rewritten is in the file twice.
            text.lines().distinct().forEach(
                    line -> ReportJson.readLine(line, EventRecord.class).ifPresent(this::keep));
            appendedLineCount = (int) text.lines().count() - all().size();
            needsRewrite.set(!text.endsWith("\n"));
        } catch (IOException e) {
            LOG.warn("ignored the saved events", "path", file, "error", e.toString());
        }
    }

    void add(EventRecord event) {
        keep(event);
        String line = ReportJson.text(event);
        queue.offer(line, line.length(), true);
    }

    private synchronized void keep(EventRecord event) {
        events.add(event);
        List<EventRecord> ofKind = withSameField(event, EventRecord::kind, events);
        List<EventRecord> ofSubject = withSameField(event, EventRecord::subject, ofKind);
        if (ofSubject.size() > MAX_EVENTS_PER_SUBJECT) {
            events.remove(ofSubject.getFirst());
        } else if (ofKind.size() > MAX_EVENTS_PER_KIND) {
            events.remove(ofKind.getFirst());
        }
    }

    private static List<EventRecord> withSameField(
            EventRecord event, Function<EventRecord, String> field, List<EventRecord> all) {
        return all.stream().filter(other -> field.apply(event).equals(field.apply(other))).toList();
    }

    /// Shifts the times of the events since the last start, after the wall clock was set. The file
    /// is rewritten with the next event.
    synchronized void shiftTimesOfThisRun(Duration step) {
        boolean ofThisRun = true;
        for (int at = events.size() - 1; ofThisRun && at >= 0; at--) {
            EventRecord event = events.get(at);
            events.set(at,
                    event.instant().map(time -> event.movedTo(time.plus(step))).orElse(event));
            ofThisRun = EventKind.of(event.kind()) != EventKind.START;
        }
        needsRewrite.set(true);
    }

    /// The newest event that has one of these kinds and is about the member `subject`.
    Optional<EventRecord> newest(Set<EventKind> kinds, long subject) {
        return all().reversed().stream().filter(event -> kinds.contains(EventKind.of(event.kind()))
                && event.subject().equals(Long.toHexString(subject))).findFirst();
    }

    /// All kept events, in the order in which they were added.
    synchronized List<EventRecord> all() {
        return List.copyOf(events);
    }

    @Override
    public void close() {
        queue.close();
    }

    private final class FileOutput implements OutputQueue.Output<String> {

        @Override
        public void write(List<String> lines) throws IOException {
            files.withPath(file, reached -> {
                write(lines, reached);
                return null;
            });
        }

        private void write(List<String> lines, Path file) throws IOException {
            if (!needsRewrite.getAndSet(false) && appendedLineCount < MAX_APPENDED_LINES
                    && Files.isRegularFile(file)) {
                // Sync each append: if a power failure erased a start event, the next start would
                // report an orderly stop instead of the crash.
                Files.write(file, text(lines).getBytes(StandardCharsets.UTF_8),
                        StandardOpenOption.APPEND, StandardOpenOption.DSYNC);
                appendedLineCount = appendedLineCount + lines.size();
                return;
            }
            appendedLineCount = MAX_APPENDED_LINES; // until the new file is in place
            DurableFile.write(file, DurableFile.PRIVATE,
                    text(all().stream().map(ReportJson::text).toList()));
            appendedLineCount = 0;
        }

        private static String text(List<String> lines) {
            return String.join("\n", lines) + "\n";
        }

        /// Writes no note about lost lines: their events are still in memory, so the file is
        /// rewritten instead.
        @Override
        public String lossNote(long records) {
            needsRewrite.set(true);
            return "";
        }

        @Override
        public void onFailure(Throwable failure) {
            LOG.warn("cannot save events; they stay in memory, and are saved with the next one",
                    "path", file, "error", failure.toString());
        }
    }
}
