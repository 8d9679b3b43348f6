package kv.client.manual;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ScopeType;

/// A command with the words that can follow it.
///
/// @param path the words that select it, without the program; empty for the program itself
/// @param spec its definition
record Words(String path, CommandSpec spec) {

    /// Returns the program and all its commands; each command comes before its subcommands. A
    /// command with an alias is contained under both names.
    static List<Words> ofAll(CommandSpec program) {
        List<Words> all = new ArrayList<>();
        add(new Words("", program), all);
        return all;
    }

    private static void add(Words words, List<Words> all) {
        all.add(words);
        words.commands().forEach((name, spec) ->
                add(new Words((words.path + " " + name).strip(), spec), all));
    }

    /// The subcommands by name and alias.
    Map<String, CommandSpec> commands() {
        Map<String, CommandSpec> commands = new LinkedHashMap<>();
        spec.subcommands().forEach((name, line) -> {
            if (!line.getCommandSpec().usageMessage().hidden()) {
                commands.put(name, line.getCommandSpec());
            }
        });
        return commands;
    }

    /// Whether the path ends with another name of the command than its main name.
    boolean isAlias() {
        return List.of(spec.aliases()).contains(path.substring(path.lastIndexOf(' ') + 1));
    }

    /// The program, the command and its arguments, such as `kvsh put KEY VALUE`.
    String usage() {
        String arguments = spec.positionalParameters().stream()
                .filter(argument -> !argument.hidden())
                .map(ArgSpec::paramLabel).collect(Collectors.joining(" "));
        return String.join(" ", spec.root().name(), path,
                commands().isEmpty() ? arguments : "COMMAND").strip();
    }

    /// The options of the command, without those that all commands of the program have.
    List<OptionSpec> options() {
        Set<String> shared = names(shared()).collect(Collectors.toSet());
        return spec.options().stream()
                .filter(option -> !option.hidden() && !shared.contains(option.longestName()))
                .toList();
    }

    /// The options that all commands of the program have.
    List<OptionSpec> shared() {
        return spec.root().options().stream()
                .filter(option -> !option.hidden() && option.scopeType() == ScopeType.INHERIT)
                .toList();
    }

    /// The first sentence of a command's description, without the period.
    static String summary(CommandSpec spec) {
        return description(spec).replaceFirst("\\. .*|\\.$", "");
    }

    static String description(CommandSpec spec) {
        return String.join(" ", spec.usageMessage().description());
    }

    /// The description of an option, with its default.
    static String help(ArgSpec argument) {
        return Arrays.stream(argument.description()).collect(Collectors.joining(" "));
    }

    /// The names of an option and the label of its value, such as `-w, --write-out FORMAT`.
    /// An optional value is in brackets.
    static String label(OptionSpec option) {
        String names = String.join(", ", option.names());
        if (hasValue(option)) {
            return names + " " + option.paramLabel();
        }
        return option.typeInfo().isBoolean() ? names : names + "[=" + option.paramLabel() + "]";
    }

    static boolean hasValue(OptionSpec option) {
        return option.arity().min() > 0;
    }

    /// The values that an argument can have; empty if it can have any value, such as the name of a
    /// file.
    static List<String> candidates(ArgSpec argument) {
        if (argument.completionCandidates() == null) {
            return List.of();
        }
        boolean anyCase = argument.command().parser().caseInsensitiveEnumValuesAllowed();
        return StreamSupport.stream(argument.completionCandidates().spliterator(), false)
                .map(value -> anyCase ? value.toLowerCase(Locale.ROOT) : value).toList();
    }

    /// The values that the command's arguments can have.
    List<String> arguments() {
        return spec.positionalParameters().stream()
                .flatMap(argument -> candidates(argument).stream()).toList();
    }

    /// The names of options, each with its dashes.
    static Stream<String> names(List<OptionSpec> options) {
        return options.stream().flatMap(option -> Arrays.stream(option.names()));
    }
}
