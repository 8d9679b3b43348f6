package kv.shell.command.analysis;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import kv.api.text.SizeText;
import kv.client.traffic.ClientTraffic;
import kv.shell.command.access.Invocation;
import kv.shell.render.Listing;

/// Prints the result of `top --clients`: three tables for people, and one for programs.
///
/// @param maxRows the maximum number of rows in each of the tables by user, by address and by
///     prefix
record ClientTables(Invocation kvsh, int maxRows) {
    private static final int MS_PER_SECOND = 1_000;

    void print(ClientTraffic clients) {
        MemberReports.reportMissing(kvsh, "requests", clients.missingAnswers(),
                clients.answeredCount());
        Map<String, ClientTraffic.Table> tables = new LinkedHashMap<>();
        tables.put("user", clients.users());
        tables.put("address", clients.addresses());
        tables.put("prefix", clients.prefixes());
        if (!kvsh.format().name().equals("simple")) {
            kvsh.format().list(listing(tables));
            return;
        }
        kvsh.out().println(clients.users().rows().isEmpty()
                ? "No requests in the last 10 seconds, and no watchers."
                : "Per second, in the last 10 to 20 seconds:");
        tables.forEach(this::print);
    }

    private void print(String by, ClientTraffic.Table table) {
        if (table.rows().isEmpty()) {
            return;
        }
        kvsh.out().println();
        kvsh.format().list(new Listing(List.of(by, "requests", "received", "sent", "busy_ms",
                "errors", "watchers", "latest", "members"), table.rows().stream().limit(maxRows)
                .map(row -> List.<Object>of(MemberReports.printable(row.name()),
                        rounded(row.requests()), SizeText.brief(Math.round(row.receivedBytes())),
                        SizeText.brief(Math.round(row.sentBytes())),
                        Math.round(row.busySeconds() * MS_PER_SECOND), rounded(row.errors()),
                        row.watchers(), latest(by, row), String.join(",", row.members())))
                .toList()));
        if (table.maxLoadUndercount() > 0) {
            kvsh.out().println(String.format(Locale.ROOT, "Too many to count exactly: each may lack"
                    + " up to %.1f requests or KiB per second.", table.maxLoadUndercount()));
        }
    }

    private static String latest(String by, ClientTraffic.Row row) {
        String user = MemberReports.printable(row.user());
        String address = MemberReports.printable(row.address());
        return switch (by) {
            case "user" -> address;
            case "address" -> user;
            default -> row.user().isEmpty() ? address : user + " from " + address;
        };
    }

    private Listing listing(Map<String, ClientTraffic.Table> tables) {
        List<List<Object>> rows = new ArrayList<>();
        tables.forEach((by, table) -> table.rows().stream().limit(maxRows).forEach(row -> rows.add(
                List.of(by, row.name(), rounded(row.requests()), Math.round(row.receivedBytes()),
                        Math.round(row.sentBytes()), Math.round(row.busySeconds() * MS_PER_SECOND),
                        rounded(row.errors()), row.watchers(), row.user(), row.address(),
                        String.join(",", row.members()), rounded(table.maxLoadUndercount())))));
        return new Listing(List.of("by", "name", "requests", "received_bytes", "sent_bytes",
                "busy_ms", "errors", "watchers", "latest_user", "latest_address", "members",
                "max_missing"), rows);
    }

    /// Rounds up, so that a single request does not appear as none.
    private static double rounded(double perSecond) {
        return Math.ceil(perSecond * 10) / 10;
    }
}
