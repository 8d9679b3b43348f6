package kv.shell.command.tree;

import com.google.protobuf.ByteString;
import java.util.List;
import kv.client.access.ReadableKeys;
import kv.client.keys.KeySpace;
import kv.client.keys.Levels;
import kv.client.keys.Separator;
import kv.shell.command.access.Invocation;
import kv.shell.command.history.MomentArguments;
import kv.shell.flags.ConsistencyOption;
import kv.shell.line.TypedBytes;
import kv.shell.session.ConnectedKeys;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The flags of commands that read levels of keys.
public final class LevelOptions {

    @Option(names = "--separator", paramLabel = "TEXT", defaultValue = "/",
            description = "text between the levels of a key (default: ${DEFAULT-VALUE})")
    private String separator = "/";

    @Option(names = "--rev", paramLabel = "REVISION", description = "read at this revision")
    private long revision;

    @Mixin
    private ConsistencyOption consistency = new ConsistencyOption();

    /// Opens the keys with the consistency that the user has chosen.
    public ConnectedKeys keys(Invocation kvsh) {
        return new ConnectedKeys(kvsh.connection(), consistency.serializable());
    }

    /// The separator.
    public Separator separator() {
        if (separator.isEmpty()) {
            throw Invocation.badArguments("--separator needs at least one character");
        }
        return new Separator(TypedBytes.of(separator));
    }

    /// Takes a revision or time from the end of the arguments, and returns the others.
    public List<String> names(Invocation kvsh, List<String> arguments) {
        MomentArguments typed = MomentArguments.of(arguments, 0);
        revision = typed.revision(kvsh, revision);
        return typed.names();
    }

    /// The revision to read; 0 for the current one.
    public long revision() {
        return revision;
    }

    /// Returns the beginning of the keys that the user means.
    ///
    /// @param typed a folder relative to the shell's place; with another separator than `/`, the
    ///     beginning of the keys
    String prefix(Invocation kvsh, String typed) {
        return separator.equals("/") ? kvsh.place().folder(typed) : kvsh.place().key(typed);
    }

    /// Tells the user if a list lacks keys.
    static void noteNarrowing(Invocation kvsh, ReadableKeys keys) {
        if (keys.isNarrowed()) {
            kvsh.err().println("Only the keys that your roles may read are listed.");
        }
    }

    /// Lists the level below a prefix.
    Levels levels(KeySpace keys, ByteString prefix) {
        return new Levels(keys, prefix, separator(), revision);
    }
}
