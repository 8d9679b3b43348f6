package kv.server.flags;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.Stack;
import java.util.stream.Collectors;
import kv.api.text.NameSuggestion;
import kv.server.flags.table.Flag;
import kv.server.flags.table.FlagTable;
import kv.server.flags.table.FlagType;
import kv.server.flags.table.FlagUnits;
import kv.server.flags.text.BadValue;
import picocli.CommandLine;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/// Parses a command line with the rules of Go's flag package: one or two dashes, `--x=v` or `--x
/// v`, booleans without a value or with `=`. Every value of a repeated flag must be valid; see
/// [Flag#repeat]. The first argument that is not a flag ends the flags.
final class CommandLineReader {

    static final String HELP = "help";
    static final String VERSION = "version";

    private CommandLineReader() {
    }

    /// The parsed command line.
    ///
    /// @param flags values by flag name, valid for the flag's type
    /// @param words the arguments after the flags
    /// @param help whether `--help` was given
    /// @param version whether `--version` was given
    record Given(Map<String, String> flags, List<String> words, boolean help, boolean version) {
    }

    /// Parses the arguments.
    ///
    /// @throws BadCommandLine with Go's text, and a suggestion for an unknown flag
    static Given read(List<String> arguments) {
        CommandLine parser = parser(mentioned(arguments));
        try {
            ParseResult result = parser.parseArgs(arguments.toArray(String[]::new));
            return given(parser.getCommandSpec().options(), result);
        } catch (UnmatchedArgumentException e) {
            throw unknown(e);
        } catch (MissingParameterException e) {
            throw new BadCommandLine("flag needs an argument: -" + name(e.getMissing().getFirst()));
        }
    }

    /// Collects all names in the arguments that may be flags. Only these become options of the
    /// parser: creating an option for every flag would take longer than the rest of the parsing.
    private static Set<String> mentioned(List<String> arguments) {
        return arguments.stream().filter(argument -> argument.startsWith("-"))
                .map(CommandLineReader::bare).collect(Collectors.toSet());
    }

    private static String bare(String argument) {
        int dashes = argument.startsWith("--") ? 2 : 1;
        int equals = argument.indexOf('=');
        return argument.substring(dashes, equals < 0 ? argument.length() : equals);
    }

    private static CommandLine parser(Set<String> mentioned) {
        CommandSpec spec = CommandSpec.create().name("kvd");
        FlagTable.all().stream().filter(flag -> mentioned.contains(flag.name()))
                .forEach(flag -> spec.addOption(option(flag.name(), flag.type())));
        spec.addOption(option(HELP, FlagType.BOOL));
        spec.addOption(option("h", FlagType.BOOL));
        spec.addOption(option(VERSION, FlagType.BOOL));
        spec.addPositional(PositionalParamSpec.builder().arity("0..*").type(List.class)
                .auxiliaryTypes(String.class).build());
        return new CommandLine(spec)
                .setOverwrittenOptionsAllowed(true)
                .setPosixClusteredShortOptionsAllowed(false)
                .setStopAtPositional(true)
                .setExpandAtFiles(false)
                .setTrimQuotes(false)
                .setInterpolateVariables(false);
    }

    private static OptionSpec option(String name, FlagType type) {
        OptionSpec.Builder option = OptionSpec.builder("--" + name, "-" + name)
                .type(String.class).arity("1");
        return type.standsAlone()
                ? option.preprocessor(new AloneMeansTrue()).build() : option.build();
    }

    private static Given given(List<OptionSpec> options, ParseResult result) {
        Map<String, String> flags = new LinkedHashMap<>();
        boolean help = false;
        boolean version = false;
        for (OptionSpec option : options) {
            String name = name(option);
            String text = option.getValue();
            if (text == null) {
                continue;
            }
            if (name.equals(HELP) || name.equals("h")) {
                help = isTrue(name, text);
            } else if (name.equals(VERSION)) {
                version = isTrue(name, text);
            } else {
                flags.put(name, value(option));
            }
        }
        List<String> words = result.matchedPositionals().stream()
                .flatMap(positional -> positional.originalStringValues().stream()).toList();
        return new Given(flags, words, help, version);
    }

    private static String value(OptionSpec option) {
        Flag flag = FlagTable.find(name(option)).orElseThrow();
        List<String> texts = option.originalStringValues();
        texts.forEach(text -> check(flag, text));
        // A flag without a value is not among the texts.
        return flag.type().standsAlone()
                ? option.getValue() : texts.stream().reduce(flag::repeat).orElseThrow();
    }

    private static boolean isTrue(String name, String text) {
        try {
            return (boolean) FlagType.BOOL.parse(text);
        } catch (BadValue e) {
            throw bad(name, true, text, e.getMessage());
        }
    }

    private static void check(Flag flag, String text) {
        try {
            flag.parse(text);
        } catch (BadValue e) {
            String advice = FlagUnits.describe(flag).map(valid -> "\nUse " + valid + ".")
                    .orElse("");
            throw bad(flag.name(), flag.type() == FlagType.BOOL, text, e.getMessage() + advice);
        }
    }

    private static BadCommandLine bad(String name, boolean bool, String text, String reason) {
        return new BadCommandLine(bool
                ? "invalid boolean value \"" + text + "\" for -" + name + ": " + reason
                : "invalid value \"" + text + "\" for flag -" + name + ": " + reason);
    }

    private static BadCommandLine unknown(UnmatchedArgumentException e) {
        String given = bare(e.getUnmatched().getFirst());
        String nearest =
                NameSuggestion.closest(given, FlagTable.all().stream().map(Flag::name).toList())
                        .map(name -> "\nDid you mean --" + name + "?").orElse("");
        return new BadCommandLine("flag provided but not defined: -" + given + nearest);
    }

    private static String name(ArgSpec spec) {
        return ((OptionSpec) spec).longestName().substring(2);
    }

    /// Makes a boolean flag take a value only after `=`, and not from the next argument.
    private static final class AloneMeansTrue implements IParameterPreprocessor {

        @Override
        public boolean preprocess(
                Stack<String> arguments, CommandSpec command, ArgSpec flag,
                Map<String, Object> how) {
            if ("=".equals(how.get("separator"))) {
                return false;
            }
            flag.setValue("true");
            return true;
        }
    }
}
