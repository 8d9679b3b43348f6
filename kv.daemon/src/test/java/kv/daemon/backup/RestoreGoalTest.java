package kv.daemon.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.Locale;
import kv.member.backup.archive.BackupArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The choice of the history, the moment and the snapshot. Each row has a rule, the histories in
/// the notation of [SketchedBackup], the goal, and the result. That is the history, the index of
/// the snapshot, and the last index of the piece that has the moment; or `!` and a part of the
/// error.
class RestoreGoalTest {

    private static final String SCENARIOS = """
        # Which history has an index or a revision
        the first moment | a S5 L6-10 | index 5 | a from 5 to 10
        the last moment | a S5 L6-10 | index 10 | a from 5 to 10
        a revision | a r100 S5 L6-8 L9-10 S10 | revision 108 | a from 5 to 8
        the revision of a snapshot | a r100 S5 L6-10 S10 L11-12 | revision 110 | a from 10 to 10
        before a later snapshot | a S5 L6-8 L9-10 S10 | index 9 | a from 5 to 10
        before the first snapshot | a S5 L1-10 | index 4 | ! does not have index 4
        after the end | a S5 L6-10 | revision 11 | ! does not have revision 11
        two histories have it | a S5 L6-10; b t100 S5 L6-10 | index 7 | ! several histories
        one of them has no snapshot | a S5 L6-10; b L6-6 L7-10 | index 8 | a from 5 to 10
        an index needs no lineage | a FOUNDED S5; b FOUNDED t100 S20 L21-30 | index 25 \
        | b from 20 to 30
        # Which history has a time
        the newest | a S5 L6-10; b t100 S5 L6-9 | end | b from 5 to 9 warning
        the one begun before it | a FOUNDED S5 L6-10; b FOUNDED t100 S5 | time 7 | a from 5 to 10
        the time of the first moment | a S5 L6-10 | time 5 | a from 5 to 10
        the time of the last moment | a S5 L6-10 | time 10 | a from 5 to 10
        before all | a S5 L6-10 | time 4 | ! does not have the time
        after all | a S5 L6-10 | time 11 | ! the backup ends at
        another was still written | a S5 L6-21; b S20 L21-30 | end | ! several histories
        an earlier one went on | a S5 L6-30; b S10 | end | ! several histories
        another had just ended | a S5 L6-20; b S20 L21-30 | end | b from 20 to 30
        the other has no snapshot | a L6-6 L7-50; b S20 L21-30 | end | b from 20 to 30
        a higher revision, with a time | a r100 S5; b t100 S5 L6-10 | time 107 | b from 5 to 10
        an equal revision | a S5 L6-10; b t100 S5 L6-10 | end | b from 5 to 10
        the idle piece is the end | a S5 L6-10 t10 L11-10 | time 20 | a from 5 to 10
        # The recorded succession
        a clock was set back | a FOUNDED t100 S5 L6-10; b GAP:a:10 S10 L11-20 | end \
        | b from 10 to 20
        only the old one has it | a FOUNDED t100 S5 L6-10; b GAP:a:10 S10 | time 110 \
        | a from 5 to 10
        the old one goes on | a t100 S5 L6-11; b GAP:a:10 S10 | end | a from 5 to 11
        no snapshot yet | a t9 S5 L6-10; b GAP:a:10 t5 L11-10 | end | ! snapshot of history b
        # Histories that are not related
        founded after another | a S5; b FOUNDED t100 S5 | end | ! does not continue
        founded at the same time | a FOUNDED S5 L6-10; b FOUNDED S5 | end | ! does not continue
        founded after one without data | a L6-10; b FOUNDED t100 S5 | end | b from 5 to 5
        founded after a lost snapshot | a checked L6-10; b FOUNDED t100 S5 | end \
        | ! does not continue
        its own predecessors | a FOUNDED S5; b GAP:a:5 t100 S5 | end | b from 5 to 5
        an unrelated root | a S5; b FOUNDED t10 S5; c GAP:b:5 t20 S5 | end | ! does not continue
        a root of an old release | a FOUNDED S5; b t10 S5; c GAP:b:5 t20 S5 | end | c from 5 to 5
        an unreadable root | a S5; b damaged t10 S5; c GAP:b:5 t20 S5 | end | ! does not continue
        unreadable, and no root | a S5; b damaged t10 S5 | end | b from 5 to 5
        a restore has chosen | a S5; b FOUNDED t10 S5; c RESTORED:b:5 t20 S5 | end | c from 5 to 5
        a circle | a GAP:b:0 S5; b GAP:a:5 t100 S10 | end | b from 10 to 10
        the lineage is in a snapshot | a S5; b FOUNDED t100 S5 damaged L6-6 | end \
        | ! does not continue
        # A time between two histories
        writes are missing | a S5 L6-10; b GAP:a:10 S20 | time 15 | ! or --history b --to-index 20
        another cluster follows | a S5 L6-10; b FOUNDED S20 | time 15 | ! the backup ends at
        the end of the first | a S5 L6-10; b GAP:a:10 S20 | time 10 | a from 5 to 10
        the start of the second | a S5 L6-10; b GAP:a:10 S20 | time 20 | b from 20 to 20
        no writes are missing | a S5 L6-10; b GAP:a:10 t100 S10 | time 50 | a from 5 to 10
        the second has lost writes | a S5 L6-10; b FORCED:a:8 t100 S8 | time 50 | ! backup ends at
        the second is restored | a S5 L6-10; b RESTORED:a:10 S20 | time 15 | ! the backup ends at
        the second has no snapshot | a S5 L6-10; b GAP:a:10 L21-20 | time 15 \
        | ! or a later moment
        a second gap follows | a S5 L6-10; b GAP:a:10 L21-20; c GAP:b:20 S30 | time 15 \
        | ! has a gap between
        the middle is lost | a S5 L6-10; c GAP:b:20 S30 | time 15 | ! has a gap between
        the middle is unreadable | a S5 L6-10; b GAP:a:10 damaged L21-20; c GAP:b:20 S30 \
        | time 15 | ! has a gap between
        only the second gap has writes | a S5 L6-10; b GAP:a:10 t10 L11-10; c GAP:b:10 S30 \
        | time 15 | a from 5 to 10
        the second is earlier | a t100 S5 L6-30; b GAP:a:10 r100 S10 | time 200 \
        | ! the backup ends at
        # A history without a snapshot
        the only one | a L6-10 | end | ! Next: see kvd backup list.
        all of several | a L6-10; b t100 L6-10 | end | ! and choose with --history
        the nearest is advised | a S3; b t9 S5; c t20 L6-10; d t30 L6-10 | end \
        | ! --history b --to-index 5
        a later one is not advised | a L5-5; b S20 L21-30 | time 10 | ! and choose with --history
        an earlier one was continued | a S5 L6-30; b r100 L6-10 | end | a from 5 to 30
        one as old was continued | a L5-5; b S5 L6-30 | end | b from 5 to 30
        an earlier one ends with it | a S5 L6-10; b L7-10 | end | ! snapshot of history b
        that one has none either | a L5-5 L6-30; b L7-10 | end | ! snapshot of history b
        # Missing entries
        before the gap | a S5 L6-10 S20 L21-30 | index 8 | a from 5 to 10
        just before the gap | a S5 L6-10 S20 L21-30 | index 10 | a from 5 to 10
        in the gap | a S5 L6-10 S20 L21-30 | index 15 | ! entries 11 to 20
        the snapshot after the gap | a S5 L6-10 S20 L21-30 | index 20 | a from 20 to 30
        a snapshot is the end | a S5 L6-10 S20 | end | a from 20 to 20
        one entry is missing | a S5 L6-10 L12-20 | end | ! entries 11 to 11
        an index gets the last entry | a S5 L6-10/8 L16-20 | index 15 | ! --to-index 10.
        so does the end | a S5 L6-10/8 L16-20 | end | ! --to-index 10.
        a revision gets the last moment | a S5 L6-10/8 L16-20 | revision 15 | ! --to-index 8.
        the end follows the last moment | a S5 L6-10/8 L11-12/11 | end | a from 5 to 12
        a time in a damaged piece | a S5 L6-10 damaged L11-20 | time 15 | ! --to-index 10.
        writes without a time | a S5 L6-10 L11-20? | time 15 | ! are not known
        two copies have written | a S5 L6-20 L21-30 t100 L6-10! | end | ! copies of one cluster
        # Withdrawn snapshots
        an older one is used | a S5 L6-10 W10 L11-20 | end | a from 5 to 20 warning
        a later one is no matter | a S5 L6-10 W10 | index 9 | a from 5 to 10
        an older one is no matter | a W5 L6-10 S10 L11-20 | end | a from 10 to 20
        there is no other | a W5 L6-10 | end | ! --allow-withdrawn
        the log does not reach it | a S5 L6-9 W10 L11-20 | end | ! --allow-withdrawn
        """;

    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = SCENARIOS)
    void chooses(String rule, String histories, String goal, String result) throws IOException {
        BackupArchive archive = SketchedBackup.of(histories);
        if (result.startsWith("!")) {
            String error =
                    assertThrows(SnapshotFailure.class, () -> find(archive, goal)).getMessage();
            assertTrue(error.contains(result.substring(2)), error);
            return;
        }
        RestorePoint point = find(archive, goal);
        String remarks = err.toString(UTF_8);
        assertEquals(result, point.history().id()
                + " from " + point.snapshots().getFirst().lastIndex()
                + " to " + point.lastPiece().lastIndex()
                + (remarks.contains("warning") ? " warning" : ""));
        assertEquals(goal.startsWith("time"), remarks.contains("the newest moment up to"), remarks);
    }

    @ParameterizedTest
    @CsvSource({"index 7, 7", "time 7, 7", "time 8, 8", "time 10, 8", "time 11, 9", "end, 10"})
    void aTimeGivesTheNewestMomentThatIsNotAfterIt(String goal, long index) throws IOException {
        BackupArchive archive = SketchedBackup.of("a S5 L6-8 t2 L9-10");
        assertEquals(index, find(archive, goal).index());
    }

    @ParameterizedTest
    @CsvSource({"a r100 S5; b t100 S5, end, true", "a r100 S5; b t100 S5, time 105, false",
        "a r200 S5; b r100 S5, revision 105, false"})
    void theEndWarnsOfAHigherRevision(
            String histories, String goal, boolean warns) throws IOException {
        find(SketchedBackup.of(histories), goal);
        assertEquals(warns, err.toString(UTF_8).contains("has a higher revision"));
    }

    @Test
    void aPointIsNamedByItsHistoryAndItsIndexOrRevision() throws IOException {
        BackupArchive archive = SketchedBackup.of("a S5 L6-10");
        assertEquals("a-7", find(archive, "time 7").name());
        assertEquals("a-revision-7", find(archive, "revision 7").name());
    }

    @Test
    void theChosenHistoryDoesNotReachTheStartOfTheNext() throws IOException {
        BackupArchive archive = SketchedBackup.of("a S5 L6-10; b GAP:a:10 t100 S10");
        var goal = new RestoreGoal(RestoreGoal.Coordinate.TIME, 110);

        assertThrows(SnapshotFailure.class, () -> goal.find(
                archive, archive.histories().subList(0, 1), new PrintStream(err, true, UTF_8)));
    }

    @Test
    void theChoiceOfAHistoryHidesNoGap() throws IOException {
        BackupArchive archive = SketchedBackup.of("a S5 L6-10; b GAP:a:10 S20");
        var goal = new RestoreGoal(RestoreGoal.Coordinate.TIME, 15);

        String error = assertThrows(SnapshotFailure.class, () -> goal.find(archive,
                archive.histories().subList(0, 1), new PrintStream(err, true, UTF_8))).getMessage();

        assertTrue(error.contains("has a gap between"), error);
    }

    private RestorePoint find(BackupArchive archive, String text) throws IOException {
        String[] words = text.toUpperCase(Locale.ROOT).split(" ");
        RestoreGoal goal = words.length == 1 ? RestoreGoal.END
                : new RestoreGoal(RestoreGoal.Coordinate.valueOf(words[0]),
                        Long.parseLong(words[1]));
        var remarks = new PrintStream(err, true, UTF_8);
        return goal.find(archive, archive.histories(), remarks).withoutWithdrawn(archive, remarks);
    }
}
