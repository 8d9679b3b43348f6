package kv.integration.program;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kv.harness.Await;
import kv.harness.ExternalCommand;
import kv.harness.LinkedImage;
import kv.harness.RunningProcess;

/// Runs the commands of a page of the manual with `sh`, one after the other.
///
/// A command is a line that begins with `$ ` in a code block; `\` continues it. The lines after it
/// must occur in its output, where a number matches any number and `…` stands for any text.
public final class PageCommands implements AutoCloseable {

    private static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(5);
    /// A change of the members that times out can still take effect, and each further try then
    /// fails. On busy cores, the default of five seconds is too short.
    private static final String PATIENT_CLIENT = "export ETCDCTL_COMMAND_TIMEOUT=30s; ";
    private static final Pattern FILE =
            Pattern.compile("Save this as\\s`(.+?)`:\\s+```\\w+\\n(.*?)```", Pattern.DOTALL);
    private static final Pattern VARIABLE_TEXT =
            Pattern.compile("\\b[0-9a-f]*[0-9][0-9a-f]*\\b| *… *| +");

    private final Path source;
    private final Path folder;
    private final Map<String, Deque<Step>> sections = new LinkedHashMap<>();
    private final Map<String, String> environment = new HashMap<>();
    private final Map<String, String> replacements = new LinkedHashMap<>();
    private final List<RunningProcess> started = new ArrayList<>();

    private record Step(String line, List<String> output) {
    }

    /// @param page path in the repository, such as `docs/recovery.md`
    /// @param folder the working directory of the commands
    public PageCommands(String page, Path folder) throws IOException {
        this.source = Path.of(System.getProperty("kvd.root"), page);
        this.folder = folder;
        environment.put("PATH",
                LinkedImage.BUILT.resolve("bin") + File.pathSeparator + System.getenv("PATH"));
        sections.putAll(read(page));
    }

    /// Adds the commands under these headings of another page.
    public PageCommands with(String page, String... headings) throws IOException {
        Map<String, Deque<Step>> others = read(page);
        for (String heading : headings) {
            assertNotNull(others.get(heading), page + " has no heading " + heading);
            sections.put(heading, others.get(heading));
        }
        return this;
    }

    /// Leaves out the commands under these headings, which other tests cover.
    public PageCommands without(String... headings) {
        for (String heading : headings) {
            assertNotNull(sections.remove(heading), "the page has no heading " + heading);
        }
        return this;
    }

    private static Map<String, Deque<Step>> read(String path) throws IOException {
        String page = Files.readString(Path.of(System.getProperty("kvd.root"), path));
        Map<String, Deque<Step>> found = new LinkedHashMap<>();
        Deque<Step> section = new ArrayDeque<>();
        Step last = null;
        boolean code = false;
        for (String line : page.replace("\\\n", "").lines().map(String::strip).toList()) {
            if (line.startsWith("```")) {
                code = !code;
                last = null;
            } else if (!code && line.startsWith("#")) {
                section = new ArrayDeque<>();
                found.put(line.replaceFirst("#+ ", ""), section);
            } else if (code && line.startsWith("$ ")) {
                last = new Step(line.substring(2), new ArrayList<>());
                section.add(last);
            } else if (last != null) {
                last.output().add(line);
            }
        }
        return found;
    }

    /// Sets a variable for the following commands, such as `ETCD_LISTEN_CLIENT_URLS`.
    public PageCommands set(String variable, Object value) {
        environment.put(variable, value.toString());
        return this;
    }

    /// Replaces a text of the page, such as a path or an address, in the following commands and
    /// their output.
    public PageCommands replace(String text, Object actual) {
        replacements.put(text, actual.toString());
        return this;
    }

    /// Writes each code block that follows "Save this as" and a file's name into the folder.
    public void saveFiles() throws IOException {
        for (MatchResult block : FILE.matcher(Files.readString(source)).results().toList()) {
            Path file = folder.resolve(block.group(1));
            Files.createDirectories(file.getParent());
            Files.writeString(file, applyReplacements(block.group(2)));
        }
    }

    /// Runs the next command under a heading, which must succeed.
    ///
    /// @return its output and errors
    public String run(String heading) throws IOException {
        return run(heading, 0);
    }

    /// Runs the next command under a heading, which must end with this exit code.
    public String run(String heading, int exitCode) throws IOException {
        Step command = next(heading);
        RunningProcess process = launch(command.line());
        int code = process.awaitExit(COMMAND_TIMEOUT);
        String output = process.log();
        assertEquals(exitCode, code, command.line() + "\n" + output);
        for (String line : command.output()) {
            assertTrue(pattern(applyReplacements(line)).matcher(output).find(),
                    command.line() + " does not print " + line + "\n" + output);
        }
        return output;
    }

    /// Repeats the next command under a heading until it succeeds and prints what the page shows.
    public String repeat(String heading) throws IOException {
        Step command = next(heading);
        Set<String> lastLines = new LinkedHashSet<>();
        try {
            Await.until(command.line() + " prints " + command.output(), () -> {
                RunningProcess process = launch(PATIENT_CLIENT + command.line());
                int exitCode = process.awaitExit(COMMAND_TIMEOUT);
                lastLines.add(process.log().strip().replaceFirst("(?s).*\n", ""));
                return exitCode == 0 && command.output().stream().allMatch(line ->
                        pattern(applyReplacements(line)).matcher(process.log()).find());
            });
        } catch (IOException e) {
            throw new IOException(e.getMessage() + "; the tries ended with " + lastLines
                    + ", and the last one printed\n" + started.getLast().log(), e);
        }
        return started.getLast().log();
    }

    /// Starts the next command under a heading, a server, without waiting for it.
    public RunningProcess start(String heading) throws IOException {
        return launch("exec " + next(heading).line());
    }

    /// Returns the next command under a heading without running it, for a test that runs it
    /// elsewhere.
    public String take(String heading) {
        return applyReplacements(next(heading).line());
    }

    private Step next(String heading) {
        Step command = sections.getOrDefault(heading, new ArrayDeque<>()).poll();
        assertNotNull(command, "no command is left under " + heading);
        return command;
    }

    private RunningProcess launch(String line) throws IOException {
        started.add(ExternalCommand.of("sh", "-c", applyReplacements(line)).inDirectory(folder)
                .withEnv(environment).start());
        return started.getLast();
    }

    private String applyReplacements(String text) {
        String result = text;
        for (Map.Entry<String, String> replacement : replacements.entrySet()) {
            result = result.replace(replacement.getKey(), replacement.getValue());
        }
        return result;
    }

    private static Pattern pattern(String line) {
        return Pattern.compile("\\Q" + VARIABLE_TEXT.matcher(line).replaceAll(free ->
                Matcher.quoteReplacement("\\E" + (free.group().isBlank() ? " +"
                        : free.group().contains("…") ? ".*" : "[0-9a-f]+") + "\\Q")) + "\\E");
    }

    /// Fails if the page has a command that was not run.
    public void requireAllRun() {
        assertEquals(List.of(), sections.values().stream().flatMap(Deque::stream)
                .map(Step::line).toList());
    }

    /// Fails if a command under this heading was not run.
    public void requireAllRun(String heading) {
        assertEquals(List.of(), List.copyOf(sections.get(heading)));
    }

    /// Kills the commands that still run.
    @Override
    public void close() {
        started.forEach(RunningProcess::kill);
    }
}
