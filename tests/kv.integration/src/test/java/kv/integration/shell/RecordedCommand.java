package kv.integration.shell;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.harness.CommandResult;

/// A command of etcdctl and its recorded result.
///
/// @param id names the command in reports
/// @param args the arguments; `${NAME}` is a variable
/// @param env the environment; may be null
/// @param stdin the input; may be null
/// @param capture patterns that take variables from the output, by their names; may be null
/// @param compare `proto`, `unordered`, `exit` (only whether there is output), or null
/// @param mask names of optional masks that apply; may be null
/// @param exit the exit code
/// @param stdout text, or an object with the bytes in `b64`
/// @param stderr the errors, without the log of the client library
record RecordedCommand(String id, List<String> args, Map<String, String> env, String stdin,
        Map<String, String> capture, String compare, List<String> mask, int exit,
        JsonElement stdout, String stderr) {

    private static final Pattern VARIABLE = Pattern.compile("\\$\\{(\\w+)}");

    /// Replaces what differs from run to run, such as ids and times.
    record Mask(String name, String re, String to, boolean optional) {
    }

    /// Runs the command, and adds the variables that its output defines.
    CommandResult run(EmbeddedKvsh kvsh, Map<String, String> variables) {
        CommandResult ended = kvsh.run(Stream.concat(Stream.of("--endpoints=${EP}"), args.stream())
                        .map(word -> expanded(word, variables)).toList(),
                env == null ? Map.of() : env, stdin == null ? "" : expanded(stdin, variables));
        if (capture != null) {
            capture.forEach((name, pattern) -> Pattern.compile(pattern, Pattern.MULTILINE)
                    .matcher(ended.out()).results().findFirst()
                    .ifPresent(found -> variables.put(name, found.group(1))));
        }
        return ended;
    }

    /// The result of etcdctl, in the form of [EmbeddedKvsh].
    CommandResult expected(Map<String, String> variables) {
        byte[] bytes = stdout instanceof JsonObject binary
                ? Base64.getDecoder().decode(binary.get("b64").getAsString())
                : expanded(stdout.getAsString(), variables).getBytes(StandardCharsets.UTF_8);
        // The recorded version repeats the term in a status, and later ones do not.
        return new CommandResult(exit, new String(bytes, StandardCharsets.ISO_8859_1)
                .replaceAll("\"RaftTerm\" : \\d+\n(?=\"RaftAppliedIndex\")", ""),
                expanded(stderr, variables));
    }

    private static String expanded(String text, Map<String, String> variables) {
        return VARIABLE.matcher(text).replaceAll(name ->
                Matcher.quoteReplacement(variables.getOrDefault(name.group(1), name.group())));
    }

    /// Returns what must be equal. Of errors, that is the first line: etcdctl goes on with the
    /// usage, kvsh with the next step.
    CommandResult comparable(CommandResult ended, List<Mask> masks) throws IOException {
        if ("exit".equals(compare)) {
            return new CommandResult(ended.exitCode(), ended.out().isEmpty() ? "" : "some", "");
        }
        String out = masked(text(ended.out()), masks);
        return new CommandResult(ended.exitCode(), "unordered".equals(compare)
                        ? out.lines().sorted().collect(Collectors.joining("\n")) : out,
                masked(ended.err().lines().findFirst().orElse(""), masks));
    }

    private String text(String out) throws IOException {
        ByteString bytes = ByteString.copyFrom(out, StandardCharsets.ISO_8859_1);
        if ("proto".equals(compare)) {
            return UnknownFieldSet.parseFrom(bytes).toString().replaceAll("\\d{13,}", "<id>");
        }
        return bytes.isValidUtf8() ? bytes.toStringUtf8() : out;
    }

    private String masked(String text, List<Mask> masks) {
        // The width of a table's columns depends on what is masked.
        String result = text.startsWith("┌") ? text.replaceAll("([ ─])\\1+", "$1") : text;
        for (Mask one : masks) {
            if (!one.optional() || mask != null && mask.contains(one.name())) {
                result = result.replaceAll(one.re(), one.to());
            }
        }
        return result;
    }
}
