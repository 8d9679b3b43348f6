package kv.client.traffic;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kv.client.local.Answers;
import kv.client.local.MemberCalls;
import kv.client.local.Unknown;

/// The requests at all members in the last 10 to 20 seconds, and their watchers now.
///
/// @param users by user; the empty name stands for callers without a login
/// @param addresses by host; the empty name stands for plugins and the embedding program
/// @param prefixes by the first two folders of a request's first key
/// @param answered the number of members that have answered
/// @param unknown the members whose requests are missing
public record Clients(Table users, Table addresses, Table prefixes,
        int answered, List<Unknown> unknown) {
    private static final double NS_PER_SECOND = 1e9;

    /// The names with the most load.
    ///
    /// @param rows the highest [Row#load()] first
    /// @param errorPerSecond the load that any name may lack, also one without a row. It is 0
    ///     unless a member has seen more names than it can keep
    public record Table(List<Row> rows, double errorPerSecond) {
    }

    /// The numbers of one user, address or prefix. All but `watchers` are per second.
    ///
    /// @param busySeconds the time from request to response, of all its calls together
    /// @param user that of the latest request, at the member with the most load
    /// @param address that of the same request
    /// @param members those that it uses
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

    /// Asks all members.
    ///
    /// @throws kv.api.KvException if the caller is not root
    public static Clients read(MemberCalls calls) {
        Answers<JsonObject> answers = calls.askAll("clients", new JsonObject(), json -> json);
        return new Clients(table(answers, "users", "user"), table(answers, "addresses", "address"),
                table(answers, "prefixes", "prefix"),
                answers.values().size(), answers.unknown());
    }

    private static Table table(Answers<JsonObject> answers, String table, String nameField) {
        Map<String, Row> rows = new LinkedHashMap<>();
        List<Double> errors = new ArrayList<>();
        answers.forEach((member, json) -> {
            double seconds = Math.max(1, json.get("period_ns").getAsLong() / NS_PER_SECOND);
            JsonObject requests = json.getAsJsonObject("requests").getAsJsonObject(table);
            errors.add(requests.get("error").getAsLong() / seconds);
            Stream.concat(
                    rows(requests).map(row -> requests(row, nameField, seconds, member)),
                    rows(json.getAsJsonObject("watchers").getAsJsonObject(table))
                            .map(row -> watchers(row, nameField, member)))
                    .forEach(row -> rows.merge(row.name(), row, Row::plus));
        });
        return new Table(rows.values().stream().sorted(Comparator.comparingDouble(Row::load)
                .thenComparingLong(Row::watchers).reversed().thenComparing(Row::name)).toList(),
                errors.stream().mapToDouble(Double::doubleValue).sum());
    }

    private static Stream<JsonObject> rows(JsonObject table) {
        return table.getAsJsonArray("rows").asList().stream().map(JsonElement::getAsJsonObject);
    }

    private static Row requests(JsonObject row, String nameField, double seconds, String member) {
        return new Row(row.get(nameField).getAsString(), row.get("count").getAsLong() / seconds,
                row.get("received_bytes").getAsLong() / seconds,
                row.get("sent_bytes").getAsLong() / seconds,
                row.get("busy_ns").getAsLong() / NS_PER_SECOND / seconds,
                row.get("errors").getAsLong() / seconds, 0, row.get("user").getAsString(),
                row.get("address").getAsString(), List.of(member));
    }

    private static Row watchers(JsonObject row, String nameField, String member) {
        return new Row(row.get(nameField).getAsString(), 0, 0, 0, 0, 0,
                row.get("count").getAsLong(), row.get("user").getAsString(),
                row.get("address").getAsString(), List.of(member));
    }
}
