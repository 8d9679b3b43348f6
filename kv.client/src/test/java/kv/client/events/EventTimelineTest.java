package kv.client.events;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kv.api.report.EventsReport;
import kv.api.report.ReportJson;
import kv.client.local.MemberAnswer;
import kv.client.local.MemberAnswers;
import org.junit.jupiter.api.Test;

class EventTimelineTest {

    private static final Instant NOW = Instant.ofEpochSecond(100_000);

    private final List<MemberAnswer<EventTimeline.Report>> answers = new ArrayList<>();

    /// @param events each is its second, a space and its other fields; the oldest first
    private void addAnswer(int id, long aheadSeconds, String... events) {
        String json = "{now:'" + NOW.plusSeconds(aheadSeconds) + "',events:"
                + List.of(events).reversed().stream().map(event -> event.split(" ", 2)).map(parts ->
                        "{time:'" + Instant.ofEpochSecond(Long.parseLong(parts[0]) + aheadSeconds)
                        + "'," + parts[1] + "}").toList() + "}";
        answers.add(new MemberAnswer<>(id, "m" + id, Optional.of(EventTimeline.Report.of("m" + id,
                ReportJson.read(json, EventsReport.class), NOW, NOW)), Optional.empty()));
    }

    private EventTimeline timeline() {
        return EventTimeline.of(new MemberAnswers<>(answers));
    }

    private void assertEvents(String... expected) {
        assertEquals(List.of(expected), timeline().events().stream()
                .map(event -> event.time().getEpochSecond() + " " + event.sentence()).toList());
    }

    @Test
    void anElectionIsToldOnceByTheMemberThatKnowsMost() {
        String election = " kind:election,subject:2,before:1,term:3,cause:";
        addAnswer(1, 0, "11" + election + "disk", "500" + election + "unknown");
        addAnswer(2, 0, "10" + election + "transfer");
        addAnswer(3, 0, "900" + election + "silent,ms:890000");
        assertEvents(
                "10 m2 became the leader (term 3): m1 handed over because its disk had stalled.");
    }

    @Test
    void correctsClocksAndNamesMembersWithoutARecord() {
        addAnswer(1, 3_600, "10 kind:lost,subject:3", "15 kind:lost,subject:3");
        addAnswer(2, -40, "11 kind:lost,subject:3", "50 kind:lost,subject:3");
        answers.add(new MemberAnswer<>(3, "m3", Optional.empty(), Optional.of("it runs etcd")));
        assertEvents("10 m1 and m2 lost contact with m3.", "15 m1 lost contact with m3.",
                "50 m2 lost contact with m3.");
        assertEquals(List.of("The clock of m1 is 60 min ahead; its times are corrected.",
                "The clock of m2 is 40 s behind; its times are corrected."),
                timeline().clockNotes());
        assertEquals("[m3: it runs etcd]", timeline().missingAnswers().toString());
    }

    @Test
    void aLossOfContactDoesNotJoinOneThatHasEnded() {
        addAnswer(1, 0, "10 kind:lost,subject:9", "12 kind:back,subject:9,ms:2000");
        addAnswer(2, 0, "15 kind:lost,subject:9", "18 kind:back,subject:9,ms:3000");
        assertEvents("10 m1 lost contact with 9.", "12 m1 reached 9 again, after 2.0 s.",
                "15 m2 lost contact with 9.", "18 m2 reached 9 again, after 3.0 s.");
    }

    @Test
    void theReturnOfAnotherMemberDoesNotSplitALossOfContact() {
        addAnswer(1, 0, "10 kind:lost,subject:9", "11 kind:back,subject:8,ms:2000");
        addAnswer(2, 0, "12 kind:lost,subject:9");
        assertEvents("10 m1 and m2 lost contact with 9.", "11 m1 reached 8 again, after 2.0 s.");
    }

    @Test
    void aLackOfALeaderDoesNotJoinOneThatHasEnded() {
        addAnswer(1, 0, "10 kind:no-leader,subject:1", "14 kind:has-leader,subject:1,ms:4000");
        addAnswer(2, 0, "15 kind:no-leader,subject:2", "20 kind:has-leader,subject:2,ms:5000");
        addAnswer(3, 0, "16 kind:no-leader,subject:3", "21 kind:has-leader,subject:3,ms:5000");
        assertEvents("10 m1 had no leader, and could serve no writes.",
                "14 m1 had a leader again, after 4.0 s.",
                "15 m2 and m3 had no leader, and could serve no writes.",
                "20 m2 and m3 had a leader again, after 5.0 s.");
    }

    @Test
    void theLogTellsALateAlarmFromANewOne() {
        String alarm = " kind:alarm,subject:1,detail:CORRUPT,";
        addAnswer(1, 0, "10" + alarm + "first:5,last:7");
        addAnswer(2, 0, "12" + alarm + "first:9,last:9");
        addAnswer(3, 0, "900" + alarm + "first:2,last:6");
        assertEvents("10 The alarm CORRUPT was raised for m1.",
                "12 The alarm CORRUPT was raised for m1.");
    }

    @Test
    void aSilenceIsACauseOnlyAsTheWinnerHasSeenIt() {
        addAnswer(1, 0, "10 kind:election,subject:1,before:1,term:3,cause:silent",
                "30 kind:election,subject:2,before:1,term:4,cause:silent");
        addAnswer(3, 0, "50 kind:election,subject:3,before:2,term:5,cause:silent,ms:1500",
                "70 kind:removed,subject:2", "80 kind:removed,subject:9");
        addAnswer(4, 0, "81 kind:election,subject:4,before:9,term:7,cause:silent",
                "90 kind:election,subject:1,before:9,term:8,cause:transfer");
        assertEvents("10 m1 became the leader (term 3).", "30 2 became the leader (term 4).",
                "50 m3 became the leader (term 5), because it no longer heard 2; there was no"
                        + " leader for 1.5 s.", "70 The member 2 was removed from the cluster.",
                "80 The member 9 was removed from the cluster.",
                "81 m4 became the leader (term 7), because 9 had been removed.",
                "90 m1 became the leader (term 8): 9 handed over.");
        assertEquals(List.of(50L), faultSeconds());
    }

    private List<Long> faultSeconds() {
        return timeline().events().stream().filter(EventTimeline.Event::fault)
                .map(event -> event.time().getEpochSecond()).toList();
    }

    @Test
    void plannedStopsAndForcedStartsAreNoTroubles() {
        addAnswer(1, 0, "9 kind:lost,subject:2", "21 kind:back,subject:2", "40 kind:lost,subject:2",
                "59 kind:lost,subject:3");
        addAnswer(2, 0, "10 kind:stop,subject:2", "20 kind:start,subject:2,cause:stop,detail:v");
        addAnswer(3, 0, "50 kind:forced,subject:3", "60 kind:failure,subject:3,detail:full");
        assertEvents("10 m2 was stopped in an orderly way.",
                "20 m2 started with kvd v, after an orderly stop.", "40 m1 lost contact with m2.",
                "50 m3 was forced to be a cluster of its own.",
                "60 m3 stopped because of an error: full.", "60 m1 lost contact with m3.");
        assertEquals(List.of(40L, 60L, 60L), faultSeconds());
    }

    @Test
    void aTroubleOfTheClusterBeginsOnceAndEndsAtAnyMember() {
        addAnswer(1, 0, "1 kind:backup-written,subject:1", "10 kind:backup-fails,subject:1",
                "100 kind:data-differs,subject:3", "900 kind:backup-works,subject:1",
                "950 kind:data-agrees,subject:3");
        addAnswer(2, 0, "30 kind:backup-fails,subject:2", "50 kind:backup-written,subject:2",
                "60 kind:backup-written,subject:2", "160 kind:data-differs,subject:3");
        addAnswer(3, 0, "200 kind:data-agrees,subject:3", "990 kind:data-differs,subject:3");
        assertEvents("10 The backup began to fail at m1; its log says why.",
                "50 The backup worked again at m2.", "100 A majority contradicted the data of m3.",
                "200 The data of m3 was accepted again, after 0 ms.",
                "990 A majority contradicted the data of m3.");
    }

    @Test
    void followingReturnsEachEventOnceWithItsLateWitnesses() {
        addAnswer(1, 0, "5 kind:paused,subject:1");
        var follower = new NewEventFilter(timeline().events(), Instant.ofEpochSecond(5));
        addAnswer(2, 0, "1 kind:paused,subject:2", "11 kind:lost,subject:9");
        assertEquals(List.of(), follower.take(timeline().events()));
        addAnswer(3, 0, "10 kind:lost,subject:9");
        assertEquals(List.of("m2 and m3 lost contact with 9."), follower.take(timeline().events())
                .stream().map(EventTimeline.Event::sentence).toList());

        answers.clear();
        addAnswer(1, 0, "605 kind:paused,subject:1,recorded:'1970-01-01T00:00:05Z'");
        addAnswer(3, 0, "10 kind:lost,subject:9");
        follower.take(timeline().events());
        assertEquals(List.of(), follower.take(timeline().events()));
    }

    @Test
    void skipsDamagedRecordsAndShowsThoseOfALaterRelease() {
        addAnswer(1, 0, "1 kind:back,ms:x", "2 time:[]", "3 kind:novel,subject:9,name:old");
        assertEvents("3 m1 recorded the event novel about old.");
    }
}
