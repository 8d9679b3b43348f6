package kv.client.limit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kv.api.report.LimitsReport;
import kv.api.report.ReportJson;
import kv.client.local.MemberAnswer;
import kv.client.local.MemberAnswers;
import kv.client.local.MissingAnswer;
import kv.client.traffic.ClientTraffic;
import org.junit.jupiter.api.Test;

/// Which client counts as a flood, and how the limits of several members are combined.
class ClusterLimitsTest {

    private static final double MB = 1 << 20;

    private static ClientTraffic.Row row(String name, double requests, double sent, double errors) {
        return new ClientTraffic.Row(name, requests, 0, sent, 0.5, errors, 0, "", "",
                List.of("m1"));
    }

    private static List<String> commands(List<ClientTraffic.Row> users,
            ClientTraffic.Row... addresses) {
        return ClientFlood.find(new ClientTraffic(new ClientTraffic.Table(users, 0),
                new ClientTraffic.Table(List.of(addresses), 0),
                new ClientTraffic.Table(List.of(), 0), 1, List.of()))
                .map(flood -> flood.verdict().commands()).orElse(List.of());
    }

    @Test
    void namesTheUserOfAFlood() {
        assertEquals(List.of("limit set user 'a b' --bytes 8MiB"), commands(
                List.of(row("a b", 20, 100 * MB, 0), row("c", 500, MB, 0)),
                row("10.0.0.7", 20, 100 * MB, 0)));
    }

    @Test
    void namesTheAddressWithoutUsersAndForRoot() {
        for (String user : List.of("", "root")) {
            assertEquals(List.of("limit set address 10.0.0.7 --requests 3000"), commands(
                    List.of(row(user, 31_234, MB, 0)), row("10.0.0.7", 31_234, MB, 0)));
        }
    }

    @Test
    void aLightOrSharedOrRefusedLoadIsNoFlood() {
        assertEquals(List.of(), commands(List.of(), row("a", 3_000, MB, 0)));
        assertEquals(List.of(),
                commands(List.of(), row("a", 30_000, 0, 0), row("b", 25_000, 0, 0)));
        assertEquals(List.of(), commands(List.of(), row("a", 30_000, 0, 29_900)));
    }

    private static MemberAnswer<ClusterLimits> answer(String member, int requests, String more) {
        LimitsReport json = ReportJson.read("{limits: [{user: a, refused: 2,"
                + " requests_per_second: " + requests + "}]" + more + "}", LimitsReport.class);
        return new MemberAnswer<>(
                1, member, Optional.of(ClusterLimits.ofMember(member, json)), Optional.empty());
    }

    @Test
    void namesTheMembersWithoutALimitAndTheCommonestRate() {
        List<MemberAnswer<ClusterLimits>> answers = new ArrayList<>(List.of(
                answer("m1", 9, ""), answer("m2", 5, ""), answer("m3", 5, ""),
                new MemberAnswer<>(4, "m4", Optional.empty(), Optional.of("hung"))));
        assertEquals(List.of(), ClusterLimits.of(new MemberAnswers<>(answers)).missingLimits());

        var none = new ClusterLimits(List.of(), List.of("m5"), List.of());
        answers.add(new MemberAnswer<>(5, "m5", Optional.of(none), Optional.empty()));
        assertEquals(List.of("[m5] limit set user a --requests 5"),
                ClusterLimits.of(new MemberAnswers<>(answers)).missingLimits().stream()
                        .map(one -> one.members() + " " + one.limit().setCommand()).toList());
    }

    @Test
    void aCommandDoesNotRoundTheLimit() {
        var subject = new ClientLimit.Subject(ClientLimit.Kind.USER, "a");
        assertEquals("limit set user a --requests 0 --bytes 1025",
                new ClientLimit(subject, OptionalLong.of(0), OptionalLong.of(1025)).setCommand());
    }

    @Test
    void showsWhereMembersDiffer() {
        ClusterLimits limits = ClusterLimits.of(new MemberAnswers<>(List.of(
                answer("m1", 5, ""), answer("m2", 9, ""), answer("m3", 5, ", unsaved: full"),
                new MemberAnswer<>(4, "m4", Optional.empty(), Optional.of("hung")))));

        assertEquals(List.of("[m1, m3] 4", "[m2] 2"), limits.entries().stream()
                .map(entry -> entry.members() + " " + entry.refusedCount()).toList());
        assertEquals(List.of("m4", "m3"),
                limits.missingAnswers().stream().map(MissingAnswer::member).toList());
    }
}
