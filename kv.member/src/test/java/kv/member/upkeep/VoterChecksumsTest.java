package kv.member.upkeep;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kv.member.upkeep.DataVerdict.Kind;
import kv.member.upkeep.DigestMonitor.MemberChecksums;
import kv.member.upkeep.VoterChecksums.Majority;
import kv.store.engine.CompactionDigest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A cluster is written as one word for each member; the first member is judged. The letter is a
/// member's data, or `-` if it holds no digest. `L` marks a learner, `!` a contradicted member,
/// `T` a trusted one, and `<` one that has only an older compaction.
class VoterChecksumsTest {

    private static List<MemberChecksums> cluster(String words) {
        List<MemberChecksums> all = new ArrayList<>();
        for (String word : words.split(" ")) {
            var digest = new CompactionDigest(word.charAt(0), word.contains("<") ? 10 : 20, 25);
            all.add(new MemberChecksums("m" + all.size(), List.of(),
                    word.startsWith("-") ? List.of() : List.of(digest),
                    !word.contains("L"), word.contains("!"), word.contains("T")));
        }
        return all;
    }

    @ParameterizedTest
    @CsvSource({"a b b, false", "a a b, true", "a a, true", "aL b b, false", "a b b b -, false",
        "a b,", "a b -,", "a b c,", "a b< b<,", "a b b - -,", "a bL bL,", "aL b,", "- b b,",
        "a b b!,", "a a! b, true", "a b b b b!, false", "a b b b! b!,", "a b b b, false",
        "a a b b,", "a aT b b b,", "a cT b b b, false"})
    void onlyAMajorityOfAllVotersDecides(String members, Boolean agrees) {
        assertEquals(Optional.ofNullable(agrees),
                new VoterChecksums("m0", cluster(members)).majority().map(Majority::agrees));
    }

    @ParameterizedTest
    @CsvSource({"a - b, true", "a -L b, true", "a - b b -, true", "a - a, false", "a b, false",
        "a b -, false", "a - -, false", "a - b!, false", "a - b<, false", "a - b - -, false",
        "a - a b -, false", "a - bL bL, false"})
    void aSnapshotForTheSecondMemberWaitsOnlyIfAQuorumIsDivided(String members, boolean waits) {
        assertEquals(waits,
                new VoterChecksums("m0", cluster(members)).disputedRevision("m1").isPresent());
    }

    @Test
    void learnersDoNotOutvoteTheVotersInTheLeadersReport() {
        assertEquals(List.of("m0", "m3", "m4"),
                DigestMonitor.compare(cluster("a b b aL aL")).differingMembers());
    }

    @Test
    void onlyAnAgreementAtALaterCompactionEndsAVerdict() {
        for (Kind kind : List.of(Kind.CONTRADICTED, Kind.TRUSTED)) {
            var verdict = new DataVerdict(kind, 20);
            assertEquals(kind, verdict.afterComparison(new Majority(20, true)).kind());
            assertEquals(kind, verdict.afterComparison(new Majority(30, false)).kind());
            assertEquals(Kind.CLEAR, verdict.afterComparison(new Majority(30, true)).kind());
        }
    }
}
