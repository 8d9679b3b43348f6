package kv.client.traffic;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import kv.api.report.ClientsReport;
import kv.client.local.MemberAnswers;
import kv.client.local.MemberCalls;
import kv.client.local.MissingAnswer;

/// The requests at all members in the last 10 to 20 seconds, and their watchers now.
///
/// @param users the traffic by user; the empty name stands for callers without a login
/// @param addresses the traffic by host; the empty name stands for plugins and the embedding
///     program
/// @param prefixes the traffic by the first two folders of a request's first key
/// @param answeredCount the number of members that have answered
/// @param missingAnswers the members whose requests are missing
public record ClientTraffic(Table users, Table addresses, Table prefixes,
        int answeredCount, List<MissingAnswer> missingAnswers) {
    private static final double NS_PER_SECOND = 1e9;

    /// The users, addresses or prefixes with the most load.
    ///
    /// @param rows the highest [Row#load()] first
    /// @param maxLoadUndercount by how much the load of any name may be undercounted, also of a
    ///     name without a row. It is 0 unless a member has seen more names than it can keep
    public record Table(List<Row> rows, double maxLoadUndercount) {
    }

    /// The traffic of one user, address or prefix. All numbers but `watchers` are per second.
    ///
    /// @param busySeconds the time from request to response, of all its calls together
    /// @param user the user of the latest request, at the member with the most load
    /// @param address the address of the same request
    /// @param members the members that have served this traffic
    public record Row(String name, double requests, double receivedBytes, double sentBytes,
            double busySeconds, double errors, long watchers, String user, String address,
            List<String> members) {

        /// Requests plus KiB, per second.
        public double load() {
            return requests + (receivedBytes + sentBytes) / 1024;
        }

        private Row plus(Row other) {
            Row main = other.load() > load() ? other : this;
            return new Row(name, requests + other.requests, receivedBytes + other.receivedBytes,
                    sentBytes + other.sentBytes, busySeconds + other.busySeconds,
                    errors + other.errors, watchers + other.watchers, main.user, main.address,
                    Stream.concat(members.stream(), other.members.stream()).distinct().toList());
        }
    }

    /// Reads and adds up the traffic of all members.
    ///
    /// @throws kv.api.KvException if the caller is not root
    public static ClientTraffic read(MemberCalls calls) {
        MemberAnswers<ClientTraffic> answers = calls.askAll(
                "clients", MemberCalls.NO_REQUEST, ClientsReport.class, ClientTraffic::ofMember);
        List<ClientTraffic> each = answers.values();
        return new ClientTraffic(sum(each, ClientTraffic::users),
                sum(each, ClientTraffic::addresses), sum(each, ClientTraffic::prefixes),
                each.size(), answers.missingAnswers());
    }

    private static Table sum(List<ClientTraffic> each, Function<ClientTraffic, Table> table) {
        Map<String, Row> rows = new LinkedHashMap<>();
        each.stream().map(table).flatMap(one -> one.rows().stream())
                .forEach(row -> rows.merge(row.name(), row, Row::plus));
        return new Table(rows.values().stream().sorted(Comparator.comparingDouble(Row::load)
                .thenComparingLong(Row::watchers).reversed().thenComparing(Row::name)).toList(),
                each.stream().map(table).mapToDouble(Table::maxLoadUndercount).sum());
    }

    private static ClientTraffic ofMember(String member, ClientsReport report) {
        return new ClientTraffic(
                table(member, report, ClientsReport.Tables::users, ClientsReport.Row::user),
                table(member, report, ClientsReport.Tables::addresses, ClientsReport.Row::address),
                table(member, report, ClientsReport.Tables::prefixes, ClientsReport.Row::prefix),
                1, List.of());
    }

    private static Table table(String member, ClientsReport report,
            Function<ClientsReport.Tables, ClientsReport.Table> table,
            Function<ClientsReport.Row, String> name) {
        double seconds = Math.max(1, report.periodNs() / NS_PER_SECOND);
        ClientsReport.Table counted = table.apply(report.requests());
        Stream<Row> requests = counted.rows().stream().map(row -> new Row(name.apply(row),
                row.count() / seconds, row.receivedBytes() / seconds, row.sentBytes() / seconds,
                row.busyNs() / NS_PER_SECOND / seconds, row.errors() / seconds, 0, row.user(),
                row.address(), List.of(member)));
        Stream<Row> watchers = table.apply(report.watchers()).rows().stream()
                .map(row -> new Row(name.apply(row), 0, 0, 0, 0, 0, row.count(), row.user(),
                        row.address(), List.of(member)));
        return new Table(Stream.concat(requests, watchers).toList(), counted.error() / seconds);
    }
}
