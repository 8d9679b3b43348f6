package kv.client.events;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonParser;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kv.client.local.Answer;
import kv.client.local.Answers;
import org.junit.jupiter.api.Test;

class TimelineTest {

    private static final Instant NOW = Instant.ofEpochSecond(100_000);

    private final List<Answer<Timeline.Report>> answers = new ArrayList<>();

    /// @param events each is its second, a space and its other fields; the oldest first
    private void member(int id, long aheadSeconds, String... events) {
        String json = "{now:'" + NOW.plusSeconds(aheadSeconds) + "',events:"
                + List.of(events).reversed().stream().map(event -> event.split(" ", 2)).map(parts ->
                        "{time:'" + Instant.ofEpochSecond(Long.parseLong(parts[0]) + aheadSeconds)
                        + "'," + parts[1] + "}").toList() + "}";
        answers.add(new Answer<>(id, "m" + id, Optional.of(Timeline.Report.of("m" + id,
                JsonParser.parseString(json).getAsJsonObject(), NOW, NOW)), Optional.empty()));
    }

    private Timeline timeline() {
        return Timeline.of(new Answers<>(answers));
    }

    private void assertEvents(String... expected) {
        assertEquals(List.of(expected), timeline().events().stream()
                .map(event -> event.time().getEpochSecond() + " " + event.sentence()).toList());
    }

    @Test
    void anElectionIsToldOnceByTheMemberThatKnowsMost() {
        String election = " kind:election,subject:2,before:1,term:3,cause:";
        member(1, 0, "11" + election + "disk", "500" + election + "unknown");
        member(2, 0, "10" + election + "transfer");
        member(3, 0, "900" + election + "silent,ms:890000");
        assertEvents(
                "10 m2 became the leader (term 3): m1 handed over because its disk had stalled.");
    }

    @Test
    void correctsClocksAndNamesMembersWithoutARecord() {
        member(1, 3_600, "10 kind:lost,subject:3", "15 kind:lost,subject:3");
        member(2, -40, "11 kind:lost,subject:3", "50 kind:lost,subject:3");
        answers.add(new Answer<>(3, "m3", Optional.empty(), Optional.of("it runs etcd")));
        assertEvents("10 m1 and m2 lost contact with m3.", "15 m1 lost contact with m3.",
                "50 m2 lost contact with m3.");
        assertEquals(List.of("The clock of m1 is 60 min ahead; its times are corrected.",
                "The clock of m2 is 40 s behind; its times are corrected."), timeline().clocks());
        assertEquals("[m3: it runs etcd]", timeline().unknown().toString());
    }

    @Test
    void theLogTellsALateAlarmFromANewOne() {
        String alarm = " kind:alarm,subject:1,detail:CORRUPT,";
        member(1, 0, "10" + alarm + "first:5,last:7");
        member(2, 0, "12" + alarm + "first:9,last:9");
        member(3, 0, "900" + alarm + "first:2,last:6");
        assertEvents("10 The alarm CORRUPT was raised for m1.",
                "12 The alarm CORRUPT was raised for m1.");
    }

    @Test
    void skipsDamagedRecordsAndShowsThoseOfALaterRelease() {
        member(1, 0, "1 kind:back,ms:x", "2 time:[]", "3 kind:novel,subject:9,name:old");
        assertEvents("3 m1 recorded the event novel about old.");
    }
}
