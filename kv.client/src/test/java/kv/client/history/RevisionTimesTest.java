package kv.client.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import kv.api.KvException;
import kv.api.report.ReportJson;
import kv.api.report.RevisionTimesReport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// It is 02:00 UTC on the first day of 1970. One member was away from 01:10 to 01:40.
class RevisionTimesTest {

    private static final ZoneId ZONE = ZoneOffset.ofHours(1);
    private static final MemberRevisionTimes PRESENT =
            member("[5,0,3600000],[9,4799000,4800000],[12,5399000,5400000]");
    private static final MemberRevisionTimes AWAY = member("[5,0,3600000],[12,4200000,6000000]");

    private static MemberRevisionTimes member(String spans) {
        return MemberRevisionTimes.of(ReportJson.read(
                "{now:7200000,complete:7199000,spans:[" + spans + "]}", RevisionTimesReport.class));
    }

    private static long revision(String moment, MemberRevisionTimes... members) {
        return RevisionOrTime.parse(moment, ZONE).orElseThrow()
                .revision(() -> new RevisionTimes(List.of(members), "m1: etcd"));
    }

    private static String refusal(String moment, MemberRevisionTimes... members) {
        return assertThrows(KvException.class, () -> revision(moment, members)).getMessage();
    }

    private static Optional<String> time(long revision, MemberRevisionTimes... members) {
        return new RevisionTimes(List.of(members), "").timeOf(revision)
                .map(time -> time.inWords(ZONE));
    }

    @ParameterizedTest
    @CsvSource({"7,7", "0s,12", "35m,9", "-35m,9", "40m0.5s,5", "2:25,9", "02:30:00,12",
        "1970-01-01T02:25,9", "1970-01-01T01:25Z,9", "1970-01-01T00:25-01:00,9", "0.02d6m,9"})
    void findsTheLastRevisionThatWasCertainlyMade(String moment, long revision) {
        assertEquals(revision, revision(moment, AWAY, PRESENT));
    }

    @Test
    void saysWhyATimeHasNoRevision() {
        assertEquals("no member knows the revision of 1970-01-01 02:25:00 (revisions 6 to 12 were"
                + " made 1970-01-01 02:10:00 to 02:40:00): name a revision instead",
                refusal("02:25", AWAY));
        assertTrue(refusal("1d", PRESENT).contains("1 to 5 were made before"));
        assertTrue(refusal("14:05", PRESENT).contains("1969-12-31 14:05:00"));
        assertTrue(refusal("1970-01-02", PRESENT).contains("is in the future"));
        assertTrue(refusal("5m").contains("(m1: etcd)"));
    }

    @Test
    void showsHowUncertainATimeIs() {
        assertEquals(Optional.of("1970-01-01 02:20:00"), time(7, AWAY, PRESENT));
        assertEquals(Optional.of("1970-01-01 02:10:00 to 02:40:00"), time(7, AWAY));
        assertEquals(Optional.of("before 1970-01-01 02:00:00"), time(2, PRESENT));
        assertEquals(Optional.empty(), time(13, PRESENT));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "7x", "25:00", "2026-13-01", "--5m", "9999999999999999999"})
    void refusesOtherText(String text) {
        assertEquals(Optional.empty(), RevisionOrTime.parse(text, ZONE));
    }

    @Test
    void randomTextIsAMomentOrNone() {
        Random random = new Random(1);
        List<String> parts = List.of("1", "09", "1970", "99999", "-", "-01", ":", ":00", "T", "Z",
                "+", ".", "d", "h", "m", "s", " ");
        int found = 0;
        for (int i = 0; i < 5_000; i++) {
            StringBuilder text = new StringBuilder();
            random.ints(random.nextInt(8), 0, parts.size()).forEach(n -> text.append(parts.get(n)));
            found += RevisionOrTime.parse(text.toString(), ZONE).isPresent() ? 1 : 0;
        }
        assertTrue(found > 0);
    }
}
