package kv.shell.flags;

import java.util.stream.Stream;
import kv.shell.line.TypedBytes;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/// Refuses bytes that are not UTF-8 where the protocol or the system takes only text. Such bytes
/// would be replaced, so that two names or passwords became one. Stateless.
public final class TextArguments {

    private TextArguments() {
    }

    /// Checks the arguments of a command. Keys and values may have any bytes.
    ///
    /// @throws ParameterException if a name, a password or an argument of a program is no text
    public static void check(ParseResult parsed) {
        if (!parsed.hasSubcommand()) {
            return;
        }
        ParseResult last = parsed.subcommand();
        while (last.hasSubcommand()) {
            last = last.subcommand();
        }
        Stream<String> words = last.matchedPositionals().stream().distinct()
                .flatMap(argument -> argument.originalStringValues().stream());
        Stream<String> texts = switch (parsed.subcommand().commandSpec().name()) {
            case "user", "member" -> parsed.originalArgs().stream();
            case "role" -> words.limit(1);
            case "lock" -> words.skip(1);
            default -> Stream.empty();
        };
        if (texts.anyMatch(TypedBytes::isBinary)) {
            throw new ParameterException(last.commandSpec().commandLine(),
                    "an argument is not UTF-8: only keys and values can have other bytes");
        }
    }
}
