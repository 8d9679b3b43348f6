package kv.shell.command.analysis;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.concurrent.Callable;
import kv.api.text.SizeText;
import kv.client.keys.PagedRange;
import kv.client.usage.LargestKeys;
import kv.shell.command.access.Invocation;
import kv.shell.command.history.MomentArguments;
import kv.shell.report.KeyText;
import kv.shell.report.ListingStream;
import kv.shell.session.ConnectedKeys;
import kv.shell.session.Progress;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The command `bigkeys [PREFIX]`, which finds the largest keys.
@Command(name = "bigkeys", description = "Finds the keys with the largest values. Reads all keys"
        + " that start with PREFIX.", footer = "Example: bigkeys /registry/ --limit 5")
public final class BigKeysCommand implements Callable<Integer> {

    private final Invocation kvsh;

    @Parameters(arity = "0..*", paramLabel = "[KEY_PREFIX] [@WHEN]")
    private List<String> arguments = List.of();

    @Option(names = "--limit", paramLabel = "N", defaultValue = "20",
            description = "number of keys (default: ${DEFAULT-VALUE})")
    private int limit = 20;

    /// @param kvsh the shared flags, connection and streams
    public BigKeysCommand(Invocation kvsh) {
        this.kvsh = kvsh;
    }

    @Override
    public Integer call() {
        if (limit < 1) {
            throw Invocation.badArguments("--limit must be at least 1");
        }
        MomentArguments typed = MomentArguments.of(arguments, 0);
        ByteString prefix = Prefixes.of(kvsh, "bigkeys", typed.names());
        long revision = typed.revision(kvsh, 0);
        LargestKeys largest = new LargestKeys(limit);
        try (ConnectedKeys keys = new ConnectedKeys(kvsh.connection());
                Progress progress = kvsh.progress()) {
            PagedRange range = new PagedRange(keys, prefix, revision);
            for (long done = 0; range.hasNext(); done++) {
                largest.add(range.next());
                progress.show("bigkeys", done, range.total());
            }
        }
        try (ListingStream listing = new ListingStream(
                kvsh.format(), kvsh.out(), "key", "bytes", "version", "mod_revision")) {
            largest.sizes().forEach(size -> listing.add(
                    String.format("%8s  %s", SizeText.brief(size.bytes()), KeyText.of(size.key())),
                    size.key(), size.bytes(), size.version(), size.modRevision()));
        }
        return 0;
    }
}
