package kv.fuzz;

import com.code_intelligence.jazzer.api.BugDetectors;
import java.nio.file.Files;
import java.nio.file.Path;
import kv.fuzz.rig.HiddenFaults;
import kv.fuzz.rig.Target;

/// The methods that Jazzer calls, in a process that [FuzzTest] has started in an empty folder.
public final class JazzerEntry {

    static final Path CORPUS = Path.of("corpus");

    private static HiddenFaults faults;
    private static Target target;

    private JazzerEntry() {
    }

    /// @param arguments the target's name
    public static void fuzzerInitialize(String[] arguments) throws Exception {
        target = Targets.named(arguments[0]).open(Files.createDirectory(Path.of("files")));
        BugDetectors.allowNetworkConnections(target::listensOn);
        int number = 0;
        for (byte[] seed : target.seeds()) {
            Files.write(CORPUS.resolve("seed-" + number++), seed);
        }
        faults = new HiddenFaults(); // last, or it would hide an exception of this method
    }

    public static void fuzzerTestOneInput(byte[] input) throws Exception {
        faults.run(target, input);
    }
}
