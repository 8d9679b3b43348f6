package kv.shell;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import kv.shell.line.TypedBytes;

/// Recovers the exact bytes of the program's arguments. Java replaces bytes that are not UTF-8 by
/// the replacement character, so that different keys would become the same. Stateless.
final class ProgramArguments {

    /// Where Linux shows the command line of a process, with a zero byte after each word.
    static final Path PROC_CMDLINE = Path.of("/proc/self/cmdline");
    private static final String REPLACEMENT = "\uFFFD";

    private ProgramArguments() {
    }

    /// Returns the arguments in the form of [TypedBytes]; empty if their bytes cannot be known.
    ///
    /// @param decoded the arguments as Java has decoded them
    /// @param commandLine a file with the command line, which ends with these arguments
    static Optional<List<String>> withExactBytes(List<String> decoded, Path commandLine) {
        if (decoded.stream().noneMatch(word -> word.contains(REPLACEMENT))) {
            return Optional.of(decoded);
        }
        List<String> words;
        try {
            words = List.of(Files.readString(commandLine, StandardCharsets.ISO_8859_1)
                    .split("\0", -1));
        } catch (IOException e) {
            return Optional.empty();
        }
        int end = words.size() - 1;
        List<String> last = words.subList(Math.max(0, end - decoded.size()), end);
        return ascii(last).equals(ascii(decoded))
                ? Optional.of(last.stream().map(TypedBytes::ofLatin).toList()) : Optional.empty();
    }

    private static List<String> ascii(List<String> words) {
        return words.stream().map(word -> word.replaceAll("\\P{ASCII}", "")).toList();
    }
}
