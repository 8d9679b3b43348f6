package kv.integration.screen;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import kv.harness.Await;
import kv.harness.ExternalCommand;
import kv.harness.ExternalProgram;

/// A program in a tmux terminal. Tests type keys and read the screen.
public final class TerminalScreen implements AutoCloseable {

    private static final Pattern PROMPT =
            Pattern.compile("\n?demo( leader @\\d+| offline)?( /\\S*)?>$");
    private static final int LIMIT_S = 60;
    private static final int POLL_MS = 25;
    /// Keys are repeated rarely: a slow program would get several Tabs and open its menu.
    private static final int TURNS_PER_QUESTION = 100;

    private final ExternalCommand tmux;

    private TerminalScreen(ExternalCommand tmux) {
        this.tmux = tmux;
    }

    /// Starts a shell command in a new terminal.
    ///
    /// @param home home directory of the command; also contains the tmux socket
    public static TerminalScreen start(Path home, String command) throws IOException {
        var screen = new TerminalScreen(ExternalCommand.of(ExternalProgram.require("tmux", "tmux"),
                "-u", "-S", home.resolve("tmux"), "-f", "/dev/null"));
        screen.tmux("new-session", "-d", "-x", "100", "-y", "45", "trap : INT; env HOME=" + home
                + " " + command + "; echo left with code $?; cat");
        return screen;
    }

    /// Types keys. Special keys have the names that tmux uses.
    public void type(String... keys) throws IOException {
        tmux("send-keys", "--", List.of(keys));
    }

    /// Pastes a text, with the marks by which terminals tell it from typing.
    public void paste(String text) throws IOException {
        tmux("set-buffer", "--", text);
        tmux("paste-buffer", "-p");
    }

    /// Changes the size of the terminal.
    public void resize(int columns, int rows) throws IOException {
        tmux("resize-window", "-x", columns, "-y", rows);
    }

    /// The text on the screen, with the escape sequences of its colors.
    public String colored() throws IOException {
        return tmux("capture-pane", "-p", "-e").stripTrailing();
    }

    /// The text on the screen, without trailing empty lines.
    public String text() throws IOException {
        return tmux("capture-pane", "-p").stripTrailing();
    }

    /// Waits until the screen ends with `text`, ignoring trailing spaces.
    public void awaitEnd(String text) throws IOException {
        awaitEnd(screen -> screen.endsWith(text), text);
    }

    /// Types keys again and again until the screen contains `text`.
    public void repeatUntil(String text, String... keys) throws IOException {
        for (int turn = 0; !text().contains(text); turn++) {
            if (turn > LIMIT_S * 1000 / POLL_MS) {
                throw new AssertionError("no \"" + text + "\" on\n" + text());
            }
            if (turn % TURNS_PER_QUESTION == 0) {
                type(keys);
            }
            Await.pause(POLL_MS);
        }
    }

    private void awaitEnd(Predicate<String> end, String expected) throws IOException {
        for (int turn = 0; turn < LIMIT_S * 1000 / POLL_MS; turn++) {
            if (end.test(text())) {
                return;
            }
            Await.pause(POLL_MS);
        }
        throw new AssertionError("no \"" + expected + "\" on\n" + text());
    }

    /// Waits until the screen ends with `text` and a prompt of kvsh in the environment `demo`.
    public void awaitPrompt(String text) throws IOException {
        awaitEnd(screen -> PROMPT.matcher(screen).replaceFirst("").endsWith(text)
                && PROMPT.matcher(screen).find(), text + " and a prompt");
    }

    /// Presses the completion key until the screen contains `text`. It may take several attempts,
    /// because kvsh waits at most 0.1 seconds for the server.
    public void complete(String text) throws IOException {
        repeatUntil(text, "Tab");
    }

    /// Waits until the screen contains `text`.
    public void await(String text) throws IOException {
        awaitEnd(screen -> screen.contains(text), text);
    }

    private String tmux(Object... arguments) throws IOException {
        return tmux.run(arguments).output();
    }

    @Override
    public void close() throws IOException {
        tmux("kill-server");
    }
}
