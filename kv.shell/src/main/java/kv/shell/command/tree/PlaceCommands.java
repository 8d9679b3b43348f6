package kv.shell.command.tree;

import java.util.List;
import java.util.concurrent.Callable;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.client.keys.KeyRange;
import kv.shell.command.access.Invocation;
import kv.shell.line.TypedBytes;
import kv.shell.session.ConnectedKeys;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// The commands `cd` and `pwd`, for the folder to which the shell's keys are relative.
public final class PlaceCommands {

    private PlaceCommands() {
    }

    /// The command `cd [FOLDER]`.
    @Command(name = "cd", description = {
        "Changes the folder of the shell. Keys that do not begin with / are relative to it.",
        "Without FOLDER, returns to the top, where keys are used as typed."},
            footer = "Example: cd /registry/pods; ls; cd ..")
    public static final class Change implements Callable<Integer> {

        private final Invocation kvsh;

        @Parameters(arity = "0..*", paramLabel = "[FOLDER]")
        private List<String> arguments = List.of();

        /// @param kvsh the shared flags, connection and streams
        public Change(Invocation kvsh) {
            this.kvsh = kvsh;
        }

        @Override
        public Integer call() {
            if (arguments.size() > 1) {
                throw Invocation.badArguments("cd needs at most one folder");
            }
            if (arguments.isEmpty()) {
                kvsh.place().leave();
                return 0;
            }
            kvsh.place().enter(arguments.getFirst());
            if (isEmpty(kvsh.place().prefix())) {
                kvsh.err().println("There are no keys in this folder yet.");
            }
            return 0;
        }

        private boolean isEmpty(String folder) {
            RangeRequest request = KeyRange.prefix(TypedBytes.of(folder))
                    .request()
                    .setKeysOnly(true).setLimit(1).build();
            try (ConnectedKeys keys = new ConnectedKeys(kvsh.connection())) {
                return !folder.isEmpty() && keys.range(request).getKvsCount() == 0;
            } catch (KvException refusal) {
                // The user may have rights for only some of the keys.
                return false;
            }
        }
    }

    /// The command `pwd`.
    @Command(name = "pwd", description = "Prints the folder of the shell.",
            footer = "Example: pwd")
    public static final class Print implements Callable<Integer> {

        private final Invocation kvsh;

        /// @param kvsh the shared flags, connection and streams
        public Print(Invocation kvsh) {
            this.kvsh = kvsh;
        }

        @Override
        public Integer call() {
            String folder = kvsh.place().prefix();
            kvsh.out().println(folder.isEmpty() ? "(top)" : folder);
            return 0;
        }
    }
}
