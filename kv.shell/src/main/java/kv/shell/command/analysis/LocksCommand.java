package kv.shell.command.analysis;

import com.google.protobuf.ByteString;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import kv.api.pb.mvccpb.KeyValue;
import kv.client.leases.LockQueueView;
import kv.client.leases.LockSearch;
import kv.shell.command.access.Invocation;
import kv.shell.report.Counted;
import kv.shell.report.KeyText;
import kv.shell.report.ListingStream;
import kv.shell.session.ConnectedKeys;
import kv.shell.session.Progress;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// The command `locks [PREFIX]`, which prints what the console's page Locks shows.
@Command(name = "locks", description = "Lists the locks and elections, each with its holder and its"
        + " waiters in order. Reads the names of all keys that start with PREFIX.",
        footer = "Example: locks app/")
final class LocksCommand implements Callable<Integer> {

    private final Invocation kvsh;

    @Parameters(arity = "0..*", paramLabel = "[KEY_PREFIX]")
    private List<String> arguments = List.of();

    LocksCommand(Invocation kvsh) {
        this.kvsh = kvsh;
    }

    @Override
    public Integer call() {
        ByteString prefix = Prefixes.of(kvsh, "locks", arguments);
        try (var keys = new ConnectedKeys(kvsh.connection())) {
            var search = new LockSearch(keys, kvsh.connection()::readable, prefix);
            Set<ByteString> names = names(search);
            try (var listing = new ListingStream(kvsh.format(), kvsh.out(),
                    "name", "position", "role", "lease", "create_revision", "key", "value")) {
                names.forEach(name -> search.queue(name, 0).ifPresent(one -> print(one, listing)));
            }
            if (names.isEmpty() && kvsh.interactive()) {
                kvsh.err().println("No lock in " + Counted.keys(search.searchedCount()) + ".");
            }
            if (search.isNarrowed()) {
                kvsh.err().println("Only the locks that your roles may read are listed.");
            }
        }
        return 0;
    }

    private Set<ByteString> names(LockSearch search) {
        Set<ByteString> names = new TreeSet<>(ByteString.unsignedLexicographicalComparator());
        try (Progress progress = kvsh.progress()) {
            while (search.hasMore()) {
                progress.show(() -> "locks: " + Counted.keys(search.searchedCount()));
                names.addAll(search.nextNames());
            }
        }
        return names;
    }

    private static void print(LockQueueView lock, ListingStream listing) {
        for (int position = 0; position < lock.first().size(); position++) {
            KeyValue pair = lock.first().get(position);
            String role = lock.role(position).name().toLowerCase(Locale.ROOT);
            String lease = pair.getLease() == 0 ? "" : HexFormat.of().toHexDigits(pair.getLease());
            String owner = lock.role(position) == LockQueueView.Role.FOREIGN
                    ? "key " + KeyText.of(pair.getKey())
                    : "lease " + lease + "  " + KeyText.of(pair.getValue());
            listing.add((position == 0 ? KeyText.of(lock.name()) + "\n" : "")
                            + String.format("  %-7s  %s", role, owner).stripTrailing(),
                    lock.name(), position + 1, role, lease, pair.getCreateRevision(),
                    pair.getKey(), pair.getValue());
        }
    }
}
