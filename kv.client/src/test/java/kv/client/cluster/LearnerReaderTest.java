package kv.client.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.service.ClientCall;
import kv.api.service.Services;
import kv.api.spi.client.ClientSession;
import org.junit.jupiter.api.Test;

class LearnerReaderTest implements ClientSession {

    private static final Map<String, String> RESPONSES = Map.of(
            "m1/kvd/learners?member=1", "{'a':40,'2':0}",
            "m1/kvd/members?member=1", "{members:[]}",
            "m2/kvd/join?member=2", "{state:'replica',error:'',nextStep:''}",
            "m3/kvd/join?member=3", "{state:'stuck',error:'m7 is down',nextStep:'start it'}",
            "m12/kvd/join?member=c", "{state:'replica',lagSeconds:0.2}",
            "m13/kvd/join?member=d", "{state:'replica',lagSeconds:30.5}",
            "m14/kvd/join?member=e", "{state:'replica',lagSeconds:-1}",
            "m4/kvd/join?member=4", "{state:'',error:'',nextStep:''}");

    private static MemberView running(long id) {
        return new MemberView(id, "m" + id, id != 1, List.of("m" + id),
                Optional.of(StatusResponse.getDefaultInstance()), Optional.empty());
    }

    private static MemberView nameless(long id) {
        return new MemberView(id, "", true, List.of(), Optional.empty(), Optional.of("no URL"));
    }

    private ClusterView view(MemberView... members) {
        return new ClusterView(Optional.empty(), 7, 1, 1, 2, 3,
                new LearnerReader(this, ClientCall::unlimited).describe(List.of(members), 1),
                List.of(), new ClusterView.Read(Optional.empty(), 1));
    }

    @Test
    void theFilesCountForTheQuotaUnlessTheMemberRunsKvd() {
        var status = Optional.of(StatusResponse.newBuilder()
                .setDbSize(120).setDbSizeInUse(70).setDbSizeQuota(100).build());
        ClusterView view = view(
                new MemberView(1, "m1", false, List.of("m1"), status, Optional.empty()),
                new MemberView(2, "m2", false, List.of("m2"), status, Optional.empty()));

        assertEquals(List.of(0.7, 1.2),
                view.members().stream().map(MemberView::quotaUsed).toList());
        assertEquals(1, Verdict.faults(view).size());
    }

    @Test
    void unusedSpaceOfKvdDoesNotCountFarBelowTheQuotaEither() {
        var status = Optional.of(StatusResponse.newBuilder()
                .setDbSize(50).setDbSizeInUse(30).setDbSizeQuota(100).build());
        ClusterView view = view(
                new MemberView(1, "m1", false, List.of("m1"), status, Optional.empty()),
                new MemberView(2, "m2", false, List.of("m2"), status, Optional.empty()));

        assertEquals(List.of(Optional.of(30L), Optional.of(50L)),
                view.members().stream().map(MemberView::quotaUsedBytes).toList());
    }

    @Test
    void eachKindOfLearnerHasItsRole() {
        ClusterView view = view(running(1), running(2), running(3), running(4), running(5),
                nameless(0xa), nameless(0xb));

        assertEquals(List.of("leader", "replica", "stuck", "learner", "learner", "joining",
                "not started"), view.members().stream().map(view::role).toList());
        assertEquals(OptionalLong.of(40), view.lag(view.member(0xa).orElseThrow()));
    }

    @Test
    void theVerdictHasTheLagOfEachReplicaThatMeasuresIt() {
        assertEquals("Healthy. 3 members, m1 leads, no alarms."
                + " The replica (m12) is up to 1 s behind.",
                Verdict.of(view(running(1), running(2), running(12))).sentence());
    }

    @Test
    void aLongOrUnknownLagIsAConcern() {
        List<Verdict> faults = Verdict.faults(view(running(1), running(13), running(14)));

        assertEquals("The replica (m13) is up to 31 s behind.", faults.getFirst().sentence());
        assertTrue(faults.getLast().sentence().contains("(m14) is behind by an unknown time"));
    }

    @Test
    void theLagIsShownWithoutALeader() {
        var view = new ClusterView(Optional.empty(), 7, 0, 13, 2, 3, view(running(13)).members(),
                List.of(), new ClusterView.Read(Optional.empty(), 1));

        assertTrue(Verdict.of(view).sentence().endsWith("(m13) is up to 31 s behind."));
    }

    @Test
    void theLagIsShownWithoutALogin() {
        assertTrue(diagnosis("95").endsWith("The replica (m) is up to 95 s behind."));
        assertTrue(diagnosis("+Inf").contains("unknown time"));
        assertTrue(diagnosis("0").endsWith("and fail."));
    }

    private static String diagnosis(String lag) {
        return new QuorumDiagnosis(List.of(QuorumDiagnosis.Finding.of("m",
                "etcd_server_has_leader 0\nkvd_replica_lag_seconds " + lag + "\n")))
                .verdict().sentence();
    }

    @Test
    void onlyAStuckJoinIsAConcern() {
        assertEquals(List.of(), Verdict.faults(view(running(1), running(2), nameless(0xa))));
        assertEquals(new Verdict(Verdict.Level.CONCERN, "m3 cannot finish its join: m7 is down.",
                "Next: start it.", List.of(),
                Topic.JOIN), Verdict.of(view(running(1), running(3))));
    }

    @Test
    void theReasonOfAStuckJoinIsGivenOnceAlsoBesideAVoterThatIsDown() {
        var down = new MemberView(
                7, "m7", false, List.of("m7"), Optional.empty(), Optional.of("refused"));
        ClusterView view = view(running(1), running(3), down);

        assertTrue(Verdict.of(view).sentence().startsWith("Not reachable: m7."));
        assertEquals(List.of("m3 cannot finish its join: m7 is down."),
                Verdict.furtherStuckJoins(view).stream().map(Verdict::sentence).toList());
        assertEquals(List.of(), Verdict.furtherStuckJoins(view(running(1), running(3))));
    }

    @Override
    public String post(String endpoint, String path, String json, ClientCall call) {
        return Optional.ofNullable(RESPONSES.get(endpoint + path))
                .orElseThrow(() -> new KvException(StatusCode.UNIMPLEMENTED, "404"));
    }

    @Override
    public Services services() {
        return Services.none();
    }

    @Override
    public Services servicesOf(String endpoint) {
        return Services.none();
    }

    @Override
    public boolean awaitConnected() {
        return true;
    }

    @Override
    public void close() {
        // holds nothing
    }
}
