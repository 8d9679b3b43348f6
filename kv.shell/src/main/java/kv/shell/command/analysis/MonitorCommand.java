package kv.shell.command.analysis;

import com.google.protobuf.ByteString;
import java.io.Console;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import kv.api.pb.mvccpb.Event;
import kv.api.pb.mvccpb.Event.EventType;
import kv.api.pb.mvccpb.KeyValue;
import kv.shell.command.access.Invocation;
import kv.shell.render.GoText;
import kv.shell.report.KeyText;
import kv.shell.report.ListingStream;
import kv.shell.report.Sparkline;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The command `monitor [PREFIX]`, which prints a line for each change. At a terminal, it prints
/// only some of many changes, and their rate every second.
@Command(name = "monitor", description = {
    "Prints a line for each change of the keys that start with PREFIX, until Ctrl-C.",
    "At a terminal, also shows the changes per second, and leaves out changes if there are more"
            + " than --limit per second."},
        footer = "Example: monitor /registry/pods/")
public final class MonitorCommand implements Callable<Integer> {

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final int CHART_SECONDS = 40;
    private static final int VALUE_WIDTH = 40;

    private final Invocation kvsh;

    @Parameters(arity = "0..*", paramLabel = "[KEY_PREFIX]")
    private List<String> arguments = List.of();

    @Option(names = "--limit", paramLabel = "N", defaultValue = "10",
            description = "changes per second at a terminal (default: ${DEFAULT-VALUE})")
    private int limit = 10;

    /// @param kvsh the shared flags, connection and streams
    public MonitorCommand(Invocation kvsh) {
        this.kvsh = kvsh;
    }

    @Override
    public Integer call() {
        ByteString prefix = Prefixes.of(kvsh, "monitor", arguments);
        Console console = System.console();
        boolean live = console != null && console.isTerminal()
                && kvsh.format().name().equals("simple");
        try (ListingStream listing = new ListingStream(kvsh.format(), kvsh.out(),
                "type", "key", "mod_revision", "version", "bytes")) {
            Printer printer = new Printer(listing, kvsh.out(), live ? limit : Long.MAX_VALUE);
            try (LiveChanges changes =
                    new LiveChanges(kvsh.connection(), prefix, printer::print)) {
                showRate(changes, printer, live);
            }
        }
        return 0;
    }

    /// Prints the changes per second until Ctrl-C.
    private void showRate(LiveChanges changes, Printer printer, boolean live) {
        Sparkline chart = new Sparkline(CHART_SECONDS);
        while (changes.await(SECOND)) {
            long count = printer.nextSecond();
            chart.add(count);
            if (live && count > 0) {
                kvsh.err().println(chart + " " + count + "/s");
            }
        }
    }

    /// Prints changes on the connection's thread, up to a limit in each second.
    private static final class Printer {

        private final ListingStream listing;
        private final PrintStream out;
        private final long limit;
        private long count;

        Printer(ListingStream listing, PrintStream out, long limit) {
            this.listing = listing;
            this.out = out;
            this.limit = limit;
        }

        synchronized void print(List<Event> events) {
            for (Event event : events) {
                count++;
                if (count <= limit) {
                    KeyValue pair = event.getKv();
                    listing.add(line(event), event.getType().name(), pair.getKey(),
                            pair.getModRevision(), pair.getVersion(), pair.getValue().size());
                }
            }
            listing.release();
            out.flush();
        }

        /// Returns the number of changes since the last call.
        synchronized long nextSecond() {
            long changes = count;
            count = 0;
            return changes;
        }
    }

    private static String line(Event event) {
        KeyValue pair = event.getKv();
        boolean deleted = event.getType() == EventType.DELETE;
        String value = deleted ? "" : GoText.quoted(pair.getValue().substring(
                0, Math.min(VALUE_WIDTH, pair.getValue().size())));
        return String.format("%-10d %-6s %s", pair.getModRevision(), event.getType(),
                KeyText.of(pair.getKey())) + (deleted ? "" : " " + value
                + (pair.getValue().size() > VALUE_WIDTH
                        ? "... (" + pair.getValue().size() + " bytes)" : ""));
    }
}
