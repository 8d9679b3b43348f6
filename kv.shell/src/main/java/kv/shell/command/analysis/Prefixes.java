package kv.shell.command.analysis;

import com.google.protobuf.ByteString;
import java.util.List;
import kv.shell.command.access.Invocation;
import kv.shell.line.TypedBytes;

/// Reads the argument that all commands of this package have.
final class Prefixes {

    private Prefixes() {
    }

    /// Returns the beginning of the keys that the user means; without an argument, that of all keys
    /// in the shell's folder.
    static ByteString of(Invocation kvsh, String command, List<String> arguments) {
        if (arguments.size() > 1) {
            throw Invocation.badArguments(command + " needs at most one prefix");
        }
        return TypedBytes.of(arguments.isEmpty() ? kvsh.place().prefix()
                : kvsh.place().key(arguments.getFirst()));
    }
}
