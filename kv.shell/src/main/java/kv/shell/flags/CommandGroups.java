package kv.shell.flags;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.UsageMessageSpec;

/// Groups the commands by subject, for the help and for completion. Stateless.
public final class CommandGroups {

    private static final String OTHER = "Other";
    private static final List<Group> GROUPS = List.of(
            new Group("Keys", "get put del edit txn watch"),
            new Group("Folders", "ls tree find cd pwd cp mv export import"),
            new Group("History", "log diff revert compaction"),
            new Group("Leases and locks", "lease lock elect locks"),
            new Group("Load and space",
                    "top monitor stat latency slow limit quota du bigkeys check"),
            new Group("Cluster", "status advice events member endpoint alarm move-leader defrag"
                    + " reclaim snapshot downgrade make-mirror"),
            new Group("Access", "auth user role audit"));

    /// @param names the names of the commands, separated by spaces
    private record Group(String title, String names) {

        List<String> commands() {
            return List.of(names.split(" "));
        }
    }

    private CommandGroups() {
    }

    /// Returns the title of a command's group.
    public static String of(String command) {
        return GROUPS.stream().filter(group -> group.commands().contains(command))
                .map(Group::title).findFirst().orElse(OTHER);
    }

    /// Makes the help of the program list its commands in groups.
    public static void install(CommandLine line) {
        Map<String, CommandLine.IHelpSectionRenderer> sections =
                line.getCommandSpec().usageMessage().sectionMap();
        sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, _ -> "");
        sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, CommandGroups::list);
    }

    /// Returns the shell's help, which fits on one screen.
    public static String overview(CommandLine line) {
        List<String> names = line.getHelp().subcommands().values().stream()
                .map(command -> command.commandSpec().name()).toList();
        return titles().map(title -> names.stream().filter(name -> of(name).equals(title))
                        .collect(Collectors.joining(" ", title + ":\n  ", "\n"))
                        .replaceAll("(?m)^(?=.{80})(.{1,79}) ", "$1\n  "))
                .collect(Collectors.joining()) + """

                'help get' explains a command, '--help' all, and 'options' their shared flags.
                Tab completes commands and keys. 'exit' or Ctrl-D ends the shell.
                """;
    }

    private static Stream<String> titles() {
        return Stream.concat(GROUPS.stream().map(Group::title), Stream.of(OTHER));
    }

    private static String list(Help help) {
        return titles().map(title -> {
            Map<String, Help> commands = new LinkedHashMap<>(help.subcommands());
            commands.values().removeIf(command -> !of(command.commandSpec().name()).equals(title));
            return "\n" + title + ":\n" + help.commandList(commands);
        }).collect(Collectors.joining());
    }
}
