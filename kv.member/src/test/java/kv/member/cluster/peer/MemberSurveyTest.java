package kv.member.cluster.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import kv.member.cluster.MemberPrograms;
import kv.member.cluster.Membership;
import kv.member.cluster.version.LeaderPreference;
import kv.member.cluster.version.ReportedProgram;
import kv.store.schema.MemberRow;
import kv.transport.peer.PeerLinks;
import kv.transport.peer.PeerVersion;
import org.junit.jupiter.api.Test;

class MemberSurveyTest {

    private static final String ETCD = "{\"etcdserver\":\"3.4.23\"}";
    private static final String LEVEL_0 = "{\"etcdserver\":\"3.7.1\",\"kvd\":\"0.1.0\"}";
    private static final String LEVEL_2 = "{\"etcdserver\":\"3.7.1\",\"kvd\":\"1\",\"kvdLevel\":2}";

    private Membership members = Membership.of(List.of(member(1), member(2)), List.of(), "");
    private String response = LEVEL_0;
    private long linkedSinceNs = 5;
    private final MemberSurvey survey = new MemberSurvey(1, () -> new PeerVersion(3, 7),
            () -> members,
            unused -> CompletableFuture.completedFuture(RemoteCluster.program(response)),
            unused -> linkedSinceNs);

    private static MemberRow member(long id) {
        return new MemberRow(id, List.of("http://127.0.0.1:" + id), false, "", List.of());
    }

    private static OptionalInt level(String response) {
        return RemoteCluster.program(response).map(ReportedProgram::level).orElseThrow();
    }

    @Test
    void forgetsARemovedMember() {
        survey.ask().join();
        members = Membership.of(List.of(member(1)), List.of(2L), "");
        survey.ask().join();
        assertEquals(List.of(3L),
                List.copyOf(survey.askNewPeers(List.of(member(3))).join().byMemberId().keySet()));
    }

    @Test
    void passesOnTheRoomOfMembersThatReportOne() {
        List<Optional<ReportedProgram.Capacity>> rooms = new ArrayList<>();
        survey.setResponseListener(programs ->
                rooms.add(programs.byMemberId().get(2L).dataMemory()));
        survey.ask().join();
        response = LEVEL_2.replace("}", ",\"kvdDataLimit\":9,\"kvdDataNeeded\":4}");
        survey.ask().join();
        assertEquals(List.of(Optional.empty(), Optional.of(new ReportedProgram.Capacity(9, 4))),
                rooms);
        response = response.replace("}", ",\"kvdDataBorrowed\":3}");
        survey.ask().join();
        assertEquals(Optional.of(new ReportedProgram.Capacity(9, 4, 3)), rooms.getLast());
    }

    @Test
    void readsTheLeaderPreferenceOfMembersThatReportOne() {
        var choice = new LeaderPreference.OperatorChoice(Long.MIN_VALUE + 1, 7);
        for (LeaderPreference sent : List.of(LeaderPreference.NONE,
                new LeaderPreference(2, true, choice, List.of()),
                new LeaderPreference(0, false, choice, List.of(Long.MIN_VALUE + 1, 3L)))) {
            response = LEVEL_2.replace("}", sent.jsonFields() + "}");
            survey.ask().join();
            assertEquals(sent, survey.preferences().get(2L));
        }
    }

    @Test
    void readsTheQuotaOfMembersThatReportOne() {
        assertEquals(Optional.empty(), RemoteCluster.program(LEVEL_2).orElseThrow().quota());
        assertEquals(Optional.of(new ReportedProgram.Capacity(9, 4)), RemoteCluster.program(
                LEVEL_2.replace("}", ",\"kvdQuota\":9,\"kvdQuotaUsed\":4}")).orElseThrow().quota());
    }

    @Test
    void readsTheReleasedRevisionOfMembersThatReportOne() {
        assertEquals(OptionalLong.empty(),
                RemoteCluster.program(LEVEL_2).orElseThrow().releasedRevision());
        assertEquals(OptionalLong.of(7), RemoteCluster.program(LEVEL_2.replace(
                "}", ",\"kvdReleasedRevision\":7}")).orElseThrow().releasedRevision());
    }

    @Test
    void aKvdMemberThatAnnouncesNoLevelHasLevel0() {
        assertEquals(OptionalInt.of(0), level(LEVEL_0));
        assertEquals(OptionalInt.of(2), level(LEVEL_2));
        assertEquals(OptionalInt.empty(), level(ETCD));
    }

    @Test
    void hashesAreNeededUnlessAMemberHasLastSaidNoOrHasNeverStarted() {
        assertFalse(survey.othersNeedHashes());
        members = members.with(new MemberRow(3, member(3).peerUrls(), false, "c", List.of("url")));
        assertTrue(survey.othersNeedHashes(), "never heard of");
        String no = LEVEL_2.replace("}", ",\"kvdNeedsHashes\":false}");
        for (String last : List.of(no, ETCD, LEVEL_0, LEVEL_2, no.replace("false", "true"), no)) {
            for (String now : List.of(last, "")) {
                response = now;
                survey.ask();
                assertEquals(!last.equals(no), survey.othersNeedHashes(), last);
            }
        }
    }

    @Test
    void aDamagedResponseThrowsNothing() {
        Random random = new Random(1);
        String alphabet = "{}[]\":,.-+09ae";
        String whole = LEVEL_2.replace("}", new LeaderPreference(2, true,
                new LeaderPreference.OperatorChoice(3, 4), List.of(5L, 6L)).jsonFields() + "}");
        int read = 0;
        for (int i = 0; i < 2_000; i++) {
            char[] text = whole.toCharArray();
            text[random.nextInt(text.length)] = alphabet.charAt(random.nextInt(alphabet.length()));
            read += RemoteCluster.program(new String(text)).isPresent() ? 1 : 0;
        }
        assertEquals(true, read > 0 && read < 2_000);
    }

    @Test
    void withoutAClusterVersionTheOldestIsKnownOnlyWhenAllRespond() {
        members = members.withVersion("3.0.0");
        assertEquals(Optional.empty(), survey.oldestVersion());
        response = ETCD;
        survey.ask();
        assertEquals(Optional.of(new PeerVersion(3, 4)), survey.oldestVersion());
        members = members.with(member(3));
        assertEquals(Optional.empty(), survey.oldestVersion());
        members = members.withVersion("3.5.0");
        assertEquals(Optional.of(new PeerVersion(3, 5)), survey.oldestVersion());
    }

    @Test
    void aMemberThatHasRunOutOfTimeCanBeAskedAgain() {
        var responses =
                List.of(Optional.<ReportedProgram>empty(), RemoteCluster.program(ETCD)).iterator();
        MemberSurvey slow = new MemberSurvey(1, () -> new PeerVersion(3, 7), () -> members,
                unused -> CompletableFuture.completedFuture(responses.next()),
                unused -> linkedSinceNs);
        assertEquals(Optional.of(new PeerVersion(3, 4)),
                slow.askAgainIfIncomplete().join().lowestVersion());
    }

    @Test
    void aMemberThatHasStoppedNoLongerCountsAsKvd() {
        survey.ask();
        assertEquals(MemberPrograms.KVD_ALONE, survey.programMix());
        linkedSinceNs = PeerLinks.NEVER;
        assertEquals(MemberPrograms.UNKNOWN, survey.programMix());
        linkedSinceNs = 9;
        assertEquals(MemberPrograms.UNKNOWN, survey.programMix(), "it may be back as etcd");
        response = ETCD;
        survey.ask();
        assertEquals(MemberPrograms.MIXED, survey.programMix());
    }

    @Test
    void aMemberThatDoesNotRespondNoLongerCountsAsKvd() {
        survey.ask();
        response = "";
        survey.ask();
        assertEquals(MemberPrograms.UNKNOWN, survey.programMix());
    }
}
