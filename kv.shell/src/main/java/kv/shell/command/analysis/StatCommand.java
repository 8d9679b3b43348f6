package kv.shell.command.analysis;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.StatusRequest;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.service.KvService;
import kv.api.service.MaintenanceService;
import kv.api.text.SizeText;
import kv.client.keys.KeyRange;
import kv.shell.command.access.Invocation;
import kv.shell.report.ListingStream;
import kv.shell.session.Connection;
import kv.shell.session.Pauses;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The command `stat [PREFIX]`, which prints the most important numbers of the cluster at regular
/// times.
@Command(name = "stat", description = {
    "Prints a line every second until Ctrl-C: the revision, the revisions per second, the number of"
            + " keys that start with PREFIX, the size of the database, and the Raft term.",
    "The size is that of the first endpoint."},
        footer = "Example: stat --interval 5s --count 12")
public final class StatCommand implements Callable<Integer> {

    private static final int TITLE_LINES = 20;

    private final Invocation kvsh;

    @Parameters(arity = "0..*", paramLabel = "[KEY_PREFIX]")
    private List<String> arguments = List.of();

    @Option(names = "--interval", paramLabel = "TIME", defaultValue = "1s",
            description = "time between lines (default: ${DEFAULT-VALUE})")
    private Duration interval = Duration.ofSeconds(1);

    @Option(names = "--count", paramLabel = "N", description = "end after N lines")
    private long count;

    /// The numbers of one moment.
    ///
    /// @param perSecond revisions per second since the line before
    private record Row(long revision, double perSecond, long keys, StatusResponse status) {

        String line() {
            return String.format("%12d %10.1f %10d %9s %9s %6d", revision, perSecond, keys,
                    SizeText.brief(status.getDbSize()), SizeText.brief(status.getDbSizeInUse()),
                    status.getRaftTerm());
        }

        private void print(ListingStream listing) {
            listing.add(line(), revision, Math.round(perSecond * 10) / 10.0, keys,
                    status.getDbSize(), status.getDbSizeInUse(), status.getRaftTerm());
        }
    }

    /// @param kvsh the shared flags, connection and streams
    public StatCommand(Invocation kvsh) {
        this.kvsh = kvsh;
    }

    @Override
    public Integer call() {
        if (count < 0 || !interval.isPositive()) {
            throw Invocation.badArguments("stat needs a count and an interval above 0");
        }
        ByteString prefix = Prefixes.of(kvsh, "stat", arguments);
        Connection connection = kvsh.connection();
        try (Pauses pauses = new Pauses(connection);
                ListingStream listing = new ListingStream(kvsh.format(), kvsh.out(), "revision",
                        "revisions_per_second", "keys", "db_size", "db_size_in_use",
                        "raft_term")) {
            pauses.untilEnd(() -> print(connection, prefix, pauses, listing));
        }
        return 0;
    }

    private void print(
            Connection connection, ByteString prefix, Pauses pauses, ListingStream listing) {
        Row last = read(connection, prefix, null, 0);
        long lastNs = System.nanoTime();
        for (long line = 0; (count == 0 || line < count) && pauses.await(interval); line++) {
            long nowNs = System.nanoTime();
            last = read(connection, prefix, last, nowNs - lastNs);
            lastNs = nowNs;
            if (line % TITLE_LINES == 0 && listing.simple()) {
                kvsh.out().println(String.format("%12s %10s %10s %9s %9s %6s",
                        "REVISION", "PER SECOND", "KEYS", "DB SIZE", "IN USE", "TERM"));
            }
            last.print(listing);
            kvsh.out().flush();
        }
    }

    private static Row read(
            Connection connection, ByteString prefix, Row before, long elapsedNs) {
        RangeRequest count = KeyRange.prefix(prefix).request().setCountOnly(true).build();
        RangeResponse keys = connection.call(KvService.class,
                (service, call, reply) -> service.range(call, count, reply));
        StatusResponse status = connection.callAt(connection.endpoints().getFirst(),
                MaintenanceService.class, (service, call, reply) ->
                        service.status(call, StatusRequest.getDefaultInstance(), reply));
        long revision = keys.getHeader().getRevision();
        return new Row(revision, before == null ? 0
                : (revision - before.revision()) * 1e9 / elapsedNs, keys.getCount(), status);
    }
}
