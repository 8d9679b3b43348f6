package kv.member.events;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import kv.api.report.EventRecord;
import kv.api.report.ReportJson;
import kv.store.file.DiskFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EventLogTest {

    @TempDir
    private Path folder;
    private int number;

    private Path file() {
        return folder.resolve("events.log");
    }

    private EventLog open() {
        var log = new EventLog(DiskFiles.INSTANCE, file(), Runnable::run);
        log.load();
        return log;
    }

    private EventRecord event(String kind, int subject) {
        return ReportJson.read("{kind:%s,subject:'%d',ms:%d}".formatted(kind, subject, number++),
                EventRecord.class);
    }

    @Test
    void aFlappingMemberPushesOutOnlyItsOwnEvents() throws IOException {
        EventLog log = open();
        List<EventRecord> rare = List.of(event("alarm", 1), event("lost", 2));
        rare.forEach(log::add);
        for (int run = 0; run < 6; run++) {
            log = open();
            for (int flap = 0; flap < 300; flap++) {
                log.add(event("lost", 1));
            }
        }
        assertEquals(rare, log.all().subList(0, 2));
        assertEquals(2 + EventLog.MAX_EVENTS_PER_SUBJECT, log.all().size());
        assertEquals(log.all(), open().all());
        assertTrue(Files.readAllLines(file()).size()
                <= log.all().size() + EventLog.MAX_APPENDED_LINES);
    }

    @Test
    void manyMembersPushOutOnlyEventsOfTheSameKind() {
        EventLog log = open();
        log.add(event("alarm", 1));
        IntStream.range(0, 300).forEach(member -> log.add(event("added", member)));
        assertEquals(1 + EventLog.MAX_EVENTS_PER_KIND, log.all().size());
    }

    @Test
    void aTornOrDamagedLineCostsNoOtherEvent() throws IOException {
        var random = new Random(1);
        EventRecord first = event("start", 1);
        for (int round = 0; round < 60; round++) {
            byte[] line = (ReportJson.text(event("lost", 2)) + "\n")
                    .getBytes(StandardCharsets.UTF_8);
            line[random.nextInt(line.length)] = (byte) random.nextInt();
            Files.writeString(file(), ReportJson.text(first) + "\n");
            Files.write(file(), Arrays.copyOf(line, Math.min(round, line.length)),
                    StandardOpenOption.APPEND);
            EventRecord last = event("stop", 1);
            open().add(last);
            assertTrue(open().all().containsAll(List.of(first, last)), "round " + round);
        }
    }

    @Test
    void savesWhatADiskHasRefusedWithTheNextEvent() throws IOException {
        EventLog log = open();
        Files.delete(folder);
        log.add(event("alarm", 1));
        Files.createDirectory(folder);
        Files.createFile(file());
        log.add(event("stop", 1));
        assertEquals(2, open().all().size());
    }

    @Test
    void aStepOfTheClockMovesTheEventsOfThisRunForGood() {
        EventLog log = open();
        for (String kind : List.of("start", "stop", "start", "lost")) {
            log.add(event(kind, 1).withTimeAndName(Instant.ofEpochSecond(number), "m1"));
        }
        log.shiftTimesOfThisRun(Duration.ofSeconds(50));
        log.shiftTimesOfThisRun(Duration.ofSeconds(-10));
        log.add(event("clock-set", 1));

        assertEquals(List.of(1L, 2L, 43L, 44L), open().all().stream()
                .flatMap(event -> event.instant().stream()).map(Instant::getEpochSecond)
                .toList());
        assertEquals("1970-01-01T00:00:04Z", log.all().get(3).recorded());
    }

    @Test
    void answersWhileItsDiskHangs() {
        var log = new EventLog(DiskFiles.INSTANCE, file(), runnable -> { });
        log.add(event("disk-stalled", 1));
        assertEquals(1, log.all().size());
        assertFalse(Files.exists(file()));
    }
}
