package kv.bench.micro;

import java.io.PrintWriter;
import java.util.concurrent.Callable;
import kv.bench.load.KeySpace;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// The command `bench index`, which measures the key index at its full size, in this process.
@Command(
        name = "index",
        description = "Measures CPU time, heap and pauses of the key index, without a server.",
        mixinStandardHelpOptions = true,
        showDefaultValues = true)
public final class IndexCommand implements Callable<Integer> {

    @Option(names = "--keys", description = "Number of keys.", defaultValue = "1000000")
    private int keys;

    @Option(
            names = "--random",
            description = "Random keys, which share no prefix, instead of numbered ones.")
    private boolean random;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        PrintWriter out = spec.commandLine().getOut();
        new IndexRun(new KeySpace(keys, 64, 0, random), out).run();
        return 0;
    }
}
