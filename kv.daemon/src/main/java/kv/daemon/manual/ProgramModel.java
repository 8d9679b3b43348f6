package kv.daemon.manual;

import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import kv.api.spi.program.ProgramFlag;
import kv.api.spi.program.ProgramProvider;
import kv.client.manual.ManualCommands;
import kv.server.flags.Flags;
import kv.server.flags.table.Flag;
import kv.server.flags.table.Flag.Treatment;
import kv.server.flags.table.FlagTable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// Builds the picocli model of the program `kvd`. Stateless.
public final class ProgramModel {

    /// The commands that the model can run. All others are only described by it.
    public static final List<String> COMMANDS = List.of("completion", "manual");

    /// Values that completions offer, for flags that also accept other values, or whose values are
    /// checked together with other flags.
    static final Map<String, List<String>> VALUES = Map.of(
            "auto-compaction-mode", List.of("periodic", "revision", "space"),
            "initial-cluster-state", List.of("new", "existing"),
            "log-format", List.of("json", "console"),
            "log-level", List.of("debug", "info", "warn", "error", "panic", "fatal"),
            "metrics", List.of("basic", "extensive"),
            "storage-engine", List.of("rocksdb", "mapdb", "heap"),
            "tls-max-version", List.of("TLS1.2", "TLS1.3"),
            "tls-min-version", List.of("TLS1.2", "TLS1.3"),
            "tls-provider", List.of("auto", "boringssl", "java"));

    private static final String COMMANDS_PAGE = """
            This page lists the commands of `kvd` with their options. It is generated from the \
            source of `kvd COMMAND --help`.
            Without a command, `kvd` starts a server with [the server's flags](flags.md).
            """;

    private ProgramModel() {
    }

    /// Creates the model of the program with all flags and commands, of which only [#COMMANDS] can
    /// be run.
    ///
    /// @param commands the other commands, by name
    /// @param programs the programs of plugins
    /// @param out receives the completions
    public static CommandLine of(
            Map<String, CommandLine> commands, List<ProgramProvider> programs, PrintStream out) {
        CommandSpec kvd = CommandSpec.create().name("kvd").interpolateVariables(false);
        kvd.usageMessage().description("replicated key-value server, compatible with etcd");
        FlagTable.all().stream()
                .filter(flag -> flag.treatment() != Treatment.FORMER
                        && flag.treatment() != Treatment.LEGACY)
                .forEach(flag -> kvd.addOption(option(flag)));
        kvd.addOption(option("version", "Show the version.", false, List.of()));
        kvd.addOption(option("help", "Show all flags.", false, List.of()));
        commands.forEach(kvd::addSubcommand);
        programs.forEach(program -> kvd.addSubcommand(program.name(), program(program)));
        return new CommandLine(kvd)
                .addSubcommand(new ManualCommands.Completion(out))
                .addSubcommand(new ManualCommands.Manual(help(), COMMANDS_PAGE, Map.of(
                        "doc/kvd/kvd.conf.yml", SampleConfig.text(),
                        ManualCommands.Manual.REFERENCE + "flags.md", FlagsPage.text())));
    }

    private static String help() {
        return Flags.read(List.of("--help"), Map.of()) instanceof Flags.Request.Print print
                ? print.out() : "";
    }

    private static CommandSpec program(ProgramProvider program) {
        CommandSpec start = CommandSpec.create();
        start.usageMessage().description(program.summary());
        for (ProgramFlag flag : program.flags()) {
            start.addOption(option(flag.name(), flag.help(),
                    flag.kind() != ProgramFlag.Kind.SWITCH, List.of()));
        }
        CommandSpec command = CommandSpec.create().addSubcommand("start", start);
        command.usageMessage().description(program.summary());
        return command;
    }

    private static OptionSpec option(Flag flag) {
        return option(flag.name(), flag.help(), !flag.type().standsAlone(),
                VALUES.getOrDefault(flag.name(), flag.choices()));
    }

    private static OptionSpec option(
            String name, String help, boolean valued, List<String> choices) {
        OptionSpec.Builder option = OptionSpec.builder("--" + name).description(help)
                .type(valued ? String.class : boolean.class).arity(valued ? "1" : "0")
                .paramLabel("VALUE");
        return (choices.isEmpty() ? option : option.completionCandidates(choices)).build();
    }
}
