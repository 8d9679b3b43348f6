package kv.shell;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import kv.shell.session.UserProgram;
import org.jline.terminal.Size;

/// The screen of a shell. If a command prints more lines than fit, they appear in the user's pager,
/// such as `less`. A command that flushes its output, such as `watch`, prints directly.
final class Pager extends OutputStream {

    /// The first two bits of a byte of UTF-8, and their value if it continues a character.
    private static final int KIND = 0xc0;
    private static final int CONTINUATION = 0x80;

    private final OutputStream screen;
    private final Supplier<Size> size;
    private final Optional<String> program;
    private final Runnable cancel;

    /// What the command has printed, as long as it fits on the screen.
    private final ByteArrayOutputStream held = new ByteArrayOutputStream();
    /// Errors while the pager runs. In it, they would be lost when the user leaves it early.
    private final ByteArrayOutputStream lateErrors = new ByteArrayOutputStream();
    private int rows;
    private int column;
    private boolean direct;
    private Process process;

    /// @param size the current size of the screen
    /// @param program the command line of the pager; empty to print everything directly
    /// @param cancel ends the command when the user leaves the pager before the end
    Pager(OutputStream screen, Supplier<Size> size, Optional<String> program, Runnable cancel) {
        this.screen = screen;
        this.size = size;
        this.program = program;
        this.cancel = cancel;
    }

    /// Returns the pager that the user has chosen with `PAGER`, or `less` if it is installed.
    static Optional<String> program(Map<String, String> environment) {
        String chosen = environment.get("PAGER");
        if (chosen != null) {
            return Optional.of(chosen).filter(pager -> !pager.isBlank() && !pager.equals("cat"));
        }
        return Arrays.stream(environment.getOrDefault("PATH", "").split(File.pathSeparator))
                .map(folder -> Path.of(folder, "less")).filter(Files::isExecutable).findFirst()
                .map(Path::toString);
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) throws IOException {
        if (process != null) {
            feed(bytes, offset, length);
        } else if (direct || program.isEmpty()) {
            screen.write(bytes, offset, length);
        } else {
            held.write(bytes, offset, length);
            count(bytes, offset, length);
            if (size.get().getRows() > 0 && rows >= size.get().getRows()) {
                start();
            }
        }
    }

    private void count(byte[] bytes, int offset, int length) {
        int columns = size.get().getColumns();
        for (int i = offset; i < offset + length; i++) {
            if ((bytes[i] & KIND) != CONTINUATION) {
                column++;
            }
            if (bytes[i] == '\n' || column > columns) {
                rows++;
                column = 0;
            }
        }
    }

    private void start() throws IOException {
        // With the trap, Ctrl-C does not end the system's shell while the pager keeps the terminal.
        ProcessBuilder pager = UserProgram
                .of(List.of("/bin/sh", "-c", "trap : INT; " + program.get()))
                .redirectOutput(ProcessBuilder.Redirect.INHERIT)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        // The text stays on the screen when the user leaves less.
        pager.environment().putIfAbsent("LESS", "FRX");
        process = pager.start();
        feed(held.toByteArray(), 0, held.size());
        held.reset();
    }

    private void feed(byte[] bytes, int offset, int length) {
        try {
            process.getOutputStream().write(bytes, offset, length);
        } catch (IOException e) {
            // The user has left the pager and does not want the rest.
            cancel.run();
        }
    }

    @Override
    public synchronized void flush() throws IOException {
        if (process == null) {
            // The flush before a prompt says nothing about the next command.
            direct |= held.size() > 0;
            held.writeTo(screen);
            held.reset();
            screen.flush();
            return;
        }
        try {
            process.getOutputStream().flush();
        } catch (IOException e) {
            cancel.run();
        }
    }

    /// Ends the output of a command. Waits until the user leaves the pager.
    synchronized void end() {
        if (process != null) {
            try {
                process.getOutputStream().close();
            } catch (IOException e) {
                // The user has left the pager already.
            }
            process.onExit().join();
            new PrintStream(screen, true, StandardCharsets.UTF_8)
                    .writeBytes(lateErrors.toByteArray());
            lateErrors.reset();
        }
        process = null;
        direct = false;
        rows = 0;
        column = 0;
    }

    /// Returns a stream for errors, which appear on the screen, at the latest after the pager.
    OutputStream errors() {
        return new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                write(new byte[] {(byte) b}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                synchronized (Pager.this) {
                    if (process != null) {
                        lateErrors.write(bytes, offset, length);
                    } else {
                        screen.write(bytes, offset, length);
                        screen.flush();
                    }
                }
            }
        };
    }
}
