package kv.integration.incident;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kv.harness.Await;
import kv.harness.LinkedImage;
import kv.integration.screen.TerminalScreen;

/// An interactive kvsh in a terminal, logged in as root. It agrees to every question.
final class OperatorTerminal implements AutoCloseable {

    private static final Pattern PROMPT = Pattern.compile("(?m)^(root@)?demo[^>\n]*>\\z");

    private final TerminalScreen screen;

    OperatorTerminal(Path home, String flags) throws IOException {
        screen = TerminalScreen.start(home, "KVSH_ENVIRONMENT=demo NO_COLOR=1 PAGER=cat "
                + LinkedImage.BUILT.resolve("bin/kvsh") + " " + flags
                + " --user root:secret --command-timeout 20s --dial-timeout 20s");
        screen.resize(300, 100);
    }

    /// Enters a command line on an empty screen, without waiting for the command to finish.
    void enterLine(String line) throws IOException {
        await("a prompt", text -> PROMPT.matcher(text).find());
        screen.type("C-l");
        await("an empty screen", text -> PROMPT.matcher(text).matches());
        screen.type(line, "Enter");
        await("a response", text -> text.lines().count() > 1);
    }

    /// Waits until the entered command has finished, and returns the screen.
    String awaitLineEnd() throws IOException {
        await("a prompt or a question",
                text -> PROMPT.matcher(text).find() || text.endsWith("(yes/no)"));
        confirmIfAsked();
        return await("a prompt", text -> PROMPT.matcher(text).find());
    }

    /// Answers `yes` if kvsh is asking for confirmation.
    void confirmIfAsked() throws IOException {
        if (screen.text().endsWith("(yes/no)")) {
            screen.type("yes", "Enter");
            await("the answer", text -> !text.endsWith("(yes/no)"));
        }
    }

    String run(String line) throws IOException {
        enterLine(line);
        return awaitLineEnd();
    }

    /// Runs a command line, whose output must contain `expected`.
    String run(String line, String expected) throws IOException {
        String text = run(line);
        assertTrue(text.contains(expected), text);
        return text;
    }

    /// Repeats a command line until its output contains `expected`.
    String repeatUntil(String line, String expected) throws IOException {
        var text = new AtomicReference<>("");
        try {
            Await.until(line + " says " + expected, () -> {
                text.set(run(line));
                return text.get().contains(expected);
            });
        } catch (IOException late) {
            throw new AssertionError(late.getMessage() + "; it says\n" + text, late);
        }
        return text.get();
    }

    /// The command that `status` suggests after an explanation: the next indented line.
    String suggestedCommand(String explanation) throws IOException {
        String status = repeatUntil("status", explanation);
        Matcher command = Pattern.compile("\n  (\\S.*)").matcher(status);
        assertTrue(command.find(status.indexOf(explanation)), status);
        return command.group(1);
    }

    private String await(String what, Predicate<String> shown) throws IOException {
        try {
            Await.until("the terminal shows " + what, () -> shown.test(screen.text()));
        } catch (IOException late) {
            throw new AssertionError(late.getMessage() + ":\n" + screen.text(), late);
        }
        return screen.text();
    }

    @Override
    public void close() throws IOException {
        screen.close();
    }
}
