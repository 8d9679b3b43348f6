package kv.client.manual;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// Writes the manual's page with all commands of a program, in Markdown.
final class CommandsPage {

    /// An option that so many commands have is explained only once.
    private static final int MIN_SHARING_COMMANDS = 10;
    private static final String TABLE_HEAD = "\n| Argument | Meaning |\n|---|---|\n";

    private CommandsPage() {
    }

    /// @param introduction the first paragraphs, in Markdown
    static String of(CommandSpec program, String introduction) {
        List<Words> all = Words.ofAll(program);
        List<Words> commands = all.stream()
                .filter(command -> !command.path().isEmpty() && !command.isAlias())
                .sorted(Comparator.comparing(Words::path)).toList();
        var page = new StringBuilder("# Commands of " + program.name() + "\n\n" + introduction);
        page.append("\n| Command | Purpose |\n|---|---|\n");
        for (Words command : commands) {
            if (!command.path().contains(" ")) {
                page.append("| [`%s`](#%s-%1$s) | %s |\n".formatted(command.path(), program.name(),
                        MarkdownText.of(Words.summary(command.spec()))));
            }
        }
        // A program without shared options is the server, whose flags have a page of their own.
        Words root = all.getFirst();
        if (!root.shared().isEmpty()) {
            page.append("\n## Options of all commands\n").append(table(root.shared()));
            page.append("\n## Options without a command\n").append(table(root.options()));
        }
        List<String> rows = commands.stream().flatMap(command -> arguments(command).stream())
                .filter(ArgSpec::isOption).map(CommandsPage::row).toList();
        List<String> sharedRows = rows.stream().distinct()
                .filter(row -> Collections.frequency(rows, row) >= MIN_SHARING_COMMANDS).toList();
        if (!sharedRows.isEmpty()) {
            page.append("\n## Shared options\n" + TABLE_HEAD).append(String.join("", sharedRows));
        }
        commands.forEach(command -> page.append(section(program.name(), command, sharedRows)));
        return page.toString();
    }

    private static String section(String program, Words command, List<String> sharedRows) {
        String level = command.path().contains(" ") ? "###" : "##";
        String aliases = List.of(command.spec().aliases()).stream().map(MarkdownText::code)
                .collect(Collectors.joining(", "));
        Map<Boolean, List<ArgSpec>> byIsShared = arguments(command).stream()
                .collect(Collectors.partitioningBy(argument -> sharedRows.contains(row(argument))));
        String shared = byIsShared.get(true).stream()
                .map(option -> MarkdownText.code(((OptionSpec) option).longestName()))
                .collect(Collectors.joining(", "));
        return "\n%s %s %s\n\n`%s`\n\n%s%s\n%s%s".formatted(level, program, command.path(),
                command.usage(), MarkdownText.of(Words.description(command.spec())),
                aliases.isEmpty() ? "" : " Other names: " + aliases + ".",
                table(byIsShared.get(false)),
                shared.isEmpty() ? "" : "\n[Shared options](#shared-options): " + shared + ".\n");
    }

    private static List<ArgSpec> arguments(Words command) {
        return command.spec().args().stream()
                .filter(argument -> argument.isOption()
                        ? command.options().contains(argument) && !isHelpOrInherited(argument)
                        : !argument.hidden() && !Words.help(argument).isEmpty())
                .toList();
    }

    private static boolean isHelpOrInherited(ArgSpec argument) {
        return argument.inherited() || argument instanceof OptionSpec option && option.usageHelp();
    }

    private static String table(List<? extends ArgSpec> arguments) {
        if (arguments.isEmpty()) {
            return "";
        }
        return arguments.stream().map(CommandsPage::row)
                .collect(Collectors.joining("", TABLE_HEAD, ""));
    }

    private static String row(ArgSpec argument) {
        return "| " + MarkdownText.code(label(argument)) + " | "
                + MarkdownText.of(Words.help(argument)) + " |\n";
    }

    private static String label(ArgSpec argument) {
        return argument instanceof OptionSpec option ? Words.label(option) : argument.paramLabel();
    }
}
