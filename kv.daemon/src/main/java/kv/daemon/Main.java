package kv.daemon;

import java.util.List;
import java.util.OptionalInt;
import kv.daemon.manual.ProgramModel;
import kv.daemon.offline.OfflineProgram;

/// Entry point of the program `kvd`.
public final class Main {

    private Main() {
    }

    /// Runs a server until it stops, and exits with a code of [ExitCode]. If the first argument is
    /// the name of a command, runs that and exits with the same codes as etcdutl. If it is the name
    /// of a plugin's program, such as `gateway`, runs that program.
    public static void main(String[] arguments) {
        List<String> words = List.of(arguments);
        if (!words.isEmpty() && words.getFirst().equals("snapshot")) {
            System.exit(ServerProcess.snapshot(words.subList(1, words.size())));
        }
        if (!words.isEmpty() && OfflineProgram.COMMANDS.contains(words.getFirst())) {
            System.exit(ServerProcess.offline(words));
        }
        if (!words.isEmpty() && ProgramModel.COMMANDS.contains(words.getFirst())) {
            System.exit(ServerProcess.manual(words));
        }
        OptionalInt ended = ServerProcess.program(words);
        if (ended.isPresent()) {
            System.exit(ended.getAsInt());
        }
        var process = new ServerProcess(System.getenv());
        System.exit(process.run(words).number());
    }
}
