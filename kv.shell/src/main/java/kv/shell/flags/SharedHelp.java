package kv.shell.flags;

import java.io.PrintWriter;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/// The command `options`, which describes the flags that all commands share. The help of a command
/// only names them, because they would hide its own.
@Command(name = "options", description = "Prints the flags that all commands have.")
public final class SharedHelp implements Callable<Integer> {

    private static final String INDENT = "  ";

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        PrintWriter out = spec.commandLine().getOut();
        out.print(spec.commandLine().getHelp().optionList());
        out.flush();
        return 0;
    }

    /// Shortens the shared flags in the help of all subcommands.
    public static void shorten(CommandLine line) {
        for (CommandLine command : line.getSubcommands().values()) {
            command.getCommandSpec().usageMessage().abbreviateSynopsis(true).sectionMap()
                    .put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, SharedHelp::ownFlags);
            shorten(command);
        }
    }

    private static String ownFlags(Help help) {
        CommandSpec root = help.commandSpec().root();
        return help.optionListExcludingGroups(help.commandSpec().options().stream()
                .filter(flag -> root.findOption(flag.longestName()) == null).toList())
                + sharedFlags(help, root);
    }

    private static String sharedFlags(Help help, CommandSpec root) {
        String names = root.options().stream().filter(flag -> flag.scopeType() == ScopeType.INHERIT)
                .map(OptionSpec::longestName).sorted().collect(Collectors.joining(" "));
        int width = help.commandSpec().usageMessage().width() - INDENT.length();
        return "Flags of all commands ('kvsh options' explains them):\n"
                + names.replaceAll("(.{1," + width + "})(?: |$)", INDENT + "$1\n");
    }
}
