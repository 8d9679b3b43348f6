package kv.member.events;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import kv.api.events.EventKind;
import kv.member.log.Log;
import kv.member.log.OutputQueue;

/// The newest events of each kind, in memory and in a file with one line of JSON each. Only
/// [#load] waits for the disk. Any thread.
final class EventLog implements AutoCloseable {

    static final int MAX_OF_KIND = 200;
    /// For one kind and member, so that a flapping member pushes out only its own events.
    static final int MAX_OF_SUBJECT = 50;
    static final int MAX_APPENDED = 1_000;
    private static final int MAX_FILE_BYTES = 4 << 20;
    private static final Log LOG = Log.of(EventLog.class);

    private final Path file;
    private final OutputQueue<String> queue;
    /// Guarded by this object's lock. An event is never changed.
    private final List<JsonObject> events = new ArrayList<>();
    /// Whether the file lacks a change, so that it must be written anew.
    private final AtomicBoolean obsolete = new AtomicBoolean();
    /// The lines of the file that may be obsolete.
    private volatile int appended;

    /// @param threads writes the file
    EventLog(Path file, Executor threads) {
        this.file = file;
        queue = new OutputQueue<>(new Lines(), threads);
    }

    /// Reads the events of earlier runs. Called before the first one is added.
    void load() {
        if (!Files.isRegularFile(file)) {
            return;
        }
        try (InputStream in = Files.newInputStream(file)) {
            String text = new String(in.readNBytes(MAX_FILE_BYTES), StandardCharsets.UTF_8);
            // An event that waited while the file was written anew is in it twice.
            text.lines().distinct().forEach(this::read);
            appended = (int) text.lines().count() - all().size();
            obsolete.set(!text.endsWith("\n"));
        } catch (IOException e) {
            LOG.warn("ignored the saved events", "path", file, "error", e.toString());
        }
    }

    private void read(String line) {
        try {
            if (JsonParser.parseString(line) instanceof JsonObject event
                    && event.get("kind") instanceof JsonPrimitive && event.has("subject")) {
                keep(event);
            }
        } catch (JsonParseException cut) {
            // a crash or a full disk has left a part of a line
        }
    }

    void add(JsonObject event) {
        keep(event);
        String line = event.toString();
        queue.offer(line, line.length(), true);
    }

    private synchronized void keep(JsonObject event) {
        events.add(event);
        List<JsonObject> ofKind = like(event, "kind", events);
        List<JsonObject> ofSubject = like(event, "subject", ofKind);
        if (ofSubject.size() > MAX_OF_SUBJECT) {
            events.remove(ofSubject.getFirst());
        } else if (ofKind.size() > MAX_OF_KIND) {
            events.remove(ofKind.getFirst());
        }
    }

    private static List<JsonObject> like(JsonObject event, String field, List<JsonObject> all) {
        JsonElement value = event.get(field);
        return all.stream().filter(other -> value.equals(other.get(field))).toList();
    }

    /// Moves the times of the events since the last start, after the clock was set. The first time
    /// of each stays as `recorded`, by which a reader knows it again. The next event saves them.
    synchronized void moveEventsOfThisRun(Duration step) {
        boolean ofThisRun = true;
        for (int at = events.size() - 1; ofThisRun && at >= 0; at--) {
            JsonObject moved = events.get(at).deepCopy();
            if (!moved.has("recorded")) {
                moved.add("recorded", moved.get("time"));
            }
            time(moved).ifPresent(time -> moved.addProperty("time", time.plus(step).toString()));
            events.set(at, moved);
            ofThisRun = kind(moved) != EventKind.START;
        }
        obsolete.set(true);
    }

    /// The newest event of some kinds that is about a member.
    Optional<JsonObject> newest(Set<EventKind> kinds, long subject) {
        var id = new JsonPrimitive(Long.toHexString(subject));
        return all().reversed().stream().filter(
                event -> kinds.contains(kind(event)) && id.equals(event.get("subject")))
                .findFirst();
    }

    static EventKind kind(JsonObject event) {
        return EventKind.of(event.get("kind").getAsString());
    }

    /// Empty if it is damaged.
    static Optional<Instant> time(JsonObject event) {
        try {
            return event.get("time") instanceof JsonPrimitive time
                    ? Optional.of(Instant.parse(time.getAsString())) : Optional.empty();
        } catch (DateTimeParseException _) {
            return Optional.empty();
        }
    }

    /// In the order in which they were added.
    synchronized List<JsonObject> all() {
        return List.copyOf(events);
    }

    @Override
    public void close() {
        queue.close();
    }

    private final class Lines implements OutputQueue.Output<String> {

        @Override
        public void write(List<String> lines) throws IOException {
            if (!obsolete.getAndSet(false) && appended < MAX_APPENDED
                    && Files.isRegularFile(file)) {
                // A start that a power failure erases would make the next one look orderly.
                Files.write(
                        file, bytes(lines), StandardOpenOption.APPEND, StandardOpenOption.DSYNC);
                appended = appended + lines.size();
                return;
            }
            appended = MAX_APPENDED; // until the new file is in place
            Path next = file.resolveSibling(file.getFileName() + ".new");
            Files.deleteIfExists(next);
            Files.createFile(next, PosixFilePermissions.asFileAttribute(
                    PosixFilePermissions.fromString("rw-------")));
            // Without a sync, a power failure could leave an empty file in place of the old one.
            Files.write(next, bytes(all()),
                    Files.exists(file) ? StandardOpenOption.DSYNC : StandardOpenOption.WRITE);
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
            appended = 0;
        }

        private static byte[] bytes(List<?> lines) {
            return lines.stream().map(Object::toString).collect(Collectors.joining("\n", "", "\n"))
                    .getBytes(StandardCharsets.UTF_8);
        }

        /// The lost lines are still in memory, so the file is written anew instead.
        @Override
        public String lossNote(long records) {
            obsolete.set(true);
            return "";
        }

        @Override
        public void failed(Throwable failure) {
            LOG.warn("cannot save events; they stay in memory, and are saved with the next one",
                    "path", file, "error", failure.toString());
        }
    }
}
