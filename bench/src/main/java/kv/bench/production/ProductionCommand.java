package kv.bench.production;

import java.io.IOException;
import java.util.concurrent.Callable;
import kv.bench.contest.Contest;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// The command `bench production`.
@Command(
        name = "production",
        description = "Compares three members with client and peer TLS and data on a disk.",
        mixinStandardHelpOptions = true,
        defaultValueProvider = Contest.OnDisk.class,
        showDefaultValues = true)
public final class ProductionCommand implements Callable<Integer> {

    @Mixin
    private Contest contest;

    @Mixin
    private DirectTrial direct;

    @Option(names = "--only", description = "Groups of rows.")
    private String only;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException, InterruptedException {
        CommandLine command = spec.commandLine();
        return contest.run(command.getOut(), command.getErr(), turn -> {
            direct.run(Site.of(turn));
            Contest.wipe(turn.directory());
        });
    }
}
