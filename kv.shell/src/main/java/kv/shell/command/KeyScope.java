package kv.shell.command;

import com.google.protobuf.ByteString;
import java.util.List;
import kv.client.keys.KeyPrefix;
import kv.shell.line.TypedBytes;
import picocli.CommandLine.Option;

/// The flags `--prefix` and `--from-key`, and the key range that they select.
public final class KeyScope {

    /// The byte 0. As a range end it means "up to the last key"; as a key it is the lowest possible
    /// one.
    private static final ByteString ZERO = ByteString.copyFrom(new byte[] {0});

    @Option(names = "--prefix", description = "all keys that start with KEY")
    private boolean prefix;

    @Option(names = "--from-key", description = "all keys from KEY on")
    private boolean fromKey;

    /// A key range.
    ///
    /// @param key the first key
    /// @param end the exclusive end; empty for a single key
    public record Range(ByteString key, ByteString end) {
    }

    /// Returns the range of all keys that start with `prefix`.
    public static Range prefix(ByteString prefix) {
        return prefix.isEmpty() ? new Range(ZERO, ZERO) : new Range(prefix, KeyPrefix.end(prefix));
    }

    /// Returns the flag that is set, after a blank; empty if there is none.
    String flag() {
        return prefix ? " --prefix" : fromKey ? " --from-key" : "";
    }

    /// Returns the range that the arguments and flags select.
    Range range(List<String> arguments) {
        if (prefix && fromKey) {
            throw Kvsh.badArguments(
                    "`--prefix` and `--from-key` cannot be set at the same time, choose one");
        }
        if (arguments.size() > 1 && (prefix || fromKey)) {
            throw Kvsh.badArguments("too many arguments, only accept one argument when `--prefix`"
                    + " or `--from-key` is set");
        }
        ByteString key = TypedBytes.of(arguments.get(0));
        if (arguments.size() > 1) {
            return new Range(key, TypedBytes.of(arguments.get(1)));
        }
        if (!prefix && !fromKey) {
            return new Range(key, ByteString.EMPTY);
        }
        return fromKey && !key.isEmpty() ? new Range(key, ZERO) : prefix(key);
    }
}
