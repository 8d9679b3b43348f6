package kv.client.limit;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import kv.api.text.SizeText;
import kv.client.cluster.Topic;
import kv.client.cluster.Verdict;
import kv.client.traffic.ClientTraffic;

/// A user or an address that causes most of a heavy load.
///
/// @param subject the client
/// @param row the client's traffic
/// @param loadFraction the client's fraction of the load, from 0 to 1
public record ClientFlood(ClientLimit.Subject subject, ClientTraffic.Row row, double loadFraction) {

    private static final double MIN_LOAD_FRACTION = 0.75;
    /// A load, in requests plus KiB per second, that is heavy for any cluster.
    private static final double HEAVY_LOAD = 20_000;
    /// A lower load that counts as heavy if several calls of the client are always in progress.
    private static final double HEAVY_LOAD_IF_BUSY = 2_000;
    private static final double BUSY_CONCURRENT_CALLS = 2;
    private static final int KIB = 1024;
    private static final int LIMIT_DIVISOR = 10;

    /// Finds a client that floods the cluster. Names the user if there is one, because a client may
    /// change its address. For `root`, which many clients may use, prefers the address.
    public static Optional<ClientFlood> find(ClientTraffic clients) {
        Optional<ClientFlood> user = find(clients.users(), ClientLimit.Kind.USER);
        return user.filter(flood -> !flood.subject.name().equals("root"))
                .or(() -> find(clients.addresses(), ClientLimit.Kind.ADDRESS)).or(() -> user);
    }

    private static Optional<ClientFlood> find(ClientTraffic.Table table, ClientLimit.Kind kind) {
        double all = table.rows().stream().mapToDouble(ClientFlood::servedLoad).sum();
        return table.rows().stream()
                .filter(row -> !row.name().isEmpty() && isHeavy(row)
                        && servedLoad(row) >= MIN_LOAD_FRACTION * all)
                .findFirst().map(row -> new ClientFlood(
                        new ClientLimit.Subject(kind, row.name()), row, servedLoad(row) / all));
    }

    /// A client's load without its failed calls, so that a client under a limit is not reported
    /// again.
    private static double servedLoad(ClientTraffic.Row row) {
        double served = row.requests() == 0 ? 1 : Math.max(0, 1 - row.errors() / row.requests());
        return (row.requests() + row.receivedBytes() / KIB) * served + row.sentBytes() / KIB;
    }

    private static boolean isHeavy(ClientTraffic.Row row) {
        return servedLoad(row)
                >= (row.busySeconds() >= BUSY_CONCURRENT_CALLS ? HEAVY_LOAD_IF_BUSY : HEAVY_LOAD);
    }

    private double totalBytesPerSecond() {
        return row.receivedBytes() + row.sentBytes();
    }

    /// Suggests a limit of about a tenth of the client's bytes or requests, whichever causes more
    /// load.
    public ClientLimit suggestedLimit() {
        int parts = LIMIT_DIVISOR * Math.max(1, row.members().size());
        return totalBytesPerSecond() / KIB > row.requests()
                ? new ClientLimit(subject, OptionalLong.empty(),
                        OptionalLong.of(Long.highestOneBit((long) (totalBytesPerSecond() / parts))))
                : new ClientLimit(subject, OptionalLong.of(round(row.requests() / parts)),
                        OptionalLong.empty());
    }

    private static long round(double number) {
        long unit = (long) Math.pow(10, Math.floor(Math.log10(Math.max(1, number))));
        return Math.max(1, Math.round(number / unit)) * unit;
    }

    /// Describes the flood, with the command that limits it.
    public Verdict verdict() {
        return new Verdict(Verdict.Level.CONCERN, String.format(Locale.ROOT,
                "A client floods the cluster: %s causes %.0f %% of the load, with %.0f requests and"
                        + " %s a second.", subject, 100 * loadFraction, row.requests(),
                SizeText.binary((long) totalBytesPerSecond())),
                "If that is not intended, limit it:",
                List.of(suggestedLimit().setCommand()), Topic.FLOOD);
    }
}
