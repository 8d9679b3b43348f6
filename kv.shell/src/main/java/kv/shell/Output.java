package kv.shell;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;
import kv.shell.session.ExitCode;
import kv.shell.session.UserProgram;

/// The output of commands: results are buffered, errors appear after the results that were printed
/// before them. Used by the thread that runs a command and by the connection's thread.
final class Output {

    /// Begins a line for the system's shell, which alone knows what the name of a file expands to.
    /// It enters the function after it has opened the files, and then reports a zero byte. Nothing
    /// else on the line gets the results as its input, so nothing can wait for them in vain.
    private static final String REPORTING_CAT =
            "exec 8<&0 9>&2 </dev/null; results() { printf '\\0' >&9; cat <&8; }; results ";

    private final Results results;
    private final PrintStream out;
    private final PrintStream err;
    private final OutputStream errors;
    private final Runnable onEnd;
    private final AtomicLong errorWrites = new AtomicLong();

    /// @param results the destination of results
    /// @param errors the destination of errors
    /// @param onClosed called once when nobody reads the results any more
    Output(OutputStream results, OutputStream errors, Runnable onClosed) {
        this(results, errors, onClosed, () -> { });
    }

    /// @param onEnd called after each command of a shell
    Output(OutputStream results, OutputStream errors, Runnable onClosed, Runnable onEnd) {
        this.onEnd = onEnd;
        this.errors = errors;
        this.results = new Results(new Target(results, onClosed));
        out = new PrintStream(
                new BufferedOutputStream(this.results), false, StandardCharsets.UTF_8);
        err = new PrintStream(new AfterResults(), true, StandardCharsets.UTF_8);
    }

    /// The stream for results. Prints them when [#flush()] is called.
    PrintStream out() {
        return out;
    }

    /// The stream for errors.
    PrintStream err() {
        return err;
    }

    /// A number that grows whenever an error or a warning is printed.
    long errorWrites() {
        return errorWrites.get();
    }

    /// Prints the results that are in the buffer.
    void flush() {
        out.flush();
    }

    /// Prints the rest of the results of a command that has ended.
    void endCommand() {
        flush();
        onEnd.run();
    }

    /// Runs a command, with its results as the standard input of a program. It does not run if its
    /// own redirection fails.
    ///
    /// @param program the rest of a command line for `/bin/sh`, from `|` or `>` on
    /// @param variables are added to its environment
    /// @param onClosed called once when the program ends before it has read everything, as in
    ///         `get / --prefix | head`
    /// @return the exit code of the program; if that is 0, the exit code of the command
    int pipe(IntSupplier command, String program, Map<String, String> variables,
            Runnable onClosed) {
        boolean redirects = !program.startsWith("|");
        try {
            ProcessBuilder shell = UserProgram
                    .of(List.of("/bin/sh", "-c", (redirects ? REPORTING_CAT : "cat ") + program))
                    .redirectOutput(Redirect.INHERIT)
                    .redirectError(redirects ? Redirect.PIPE : Redirect.INHERIT);
            shell.environment().putAll(variables);
            Process process = shell.start();
            boolean ready = !redirects || awaitRedirection(process);
            Thread passing = Thread.startVirtualThread(() -> passOn(process.getErrorStream()));
            int commandCode = ready ? feed(process, command, onClosed) : notRun();
            int code = process.waitFor();
            passing.join();
            return code == 0 ? commandCode : code;
        } catch (IOException e) {
            err.println("Error: " + e.getMessage());
            return ExitCode.ERROR.number();
        } catch (InterruptedException e) {
            err.println("Error: interrupted");
            return ExitCode.INTERRUPTED.number();
        }
    }

    /// Passes on the errors of the system's shell until it has opened the files, or has ended.
    private boolean awaitRedirection(Process process) throws IOException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        int next = process.getErrorStream().read();
        while (next > 0) {
            text.write(next);
            next = process.getErrorStream().read();
        }
        text.writeTo(err);
        return next == 0;
    }

    private void passOn(InputStream programErrors) {
        try (programErrors) {
            programErrors.transferTo(errors);
            errors.flush();
        } catch (IOException e) {
            // There is no other place for errors.
        }
    }

    private int notRun() {
        err.println("Error: the command was not run, because its redirection has failed");
        return ExitCode.ERROR.number();
    }

    private int feed(Process process, IntSupplier command, Runnable onClosed) {
        flush();
        Target before = results.sendTo(new Target(process.getOutputStream(), onClosed));
        try {
            return command.getAsInt();
        } finally {
            flush();
            results.close();
            results.sendTo(before);
        }
    }

    /// A destination of results.
    ///
    /// @param onClosed called once when it accepts no more
    private record Target(OutputStream stream, Runnable onClosed) {
    }

    /// Passes results on until an error. `PrintStream` alone would ignore it.
    private static final class Results extends OutputStream {

        private Target target;
        private boolean closed;

        Results(Target target) {
            this.target = target;
        }

        synchronized Target sendTo(Target next) {
            Target before = target;
            target = next;
            closed = false;
            return before;
        }

        @Override
        public void write(int b) {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public synchronized void write(byte[] bytes, int offset, int length) {
            if (closed) {
                return;
            }
            try {
                target.stream().write(bytes, offset, length);
            } catch (IOException e) {
                close(target);
            }
        }

        @Override
        public synchronized void flush() {
            if (closed) {
                return;
            }
            try {
                target.stream().flush();
            } catch (IOException e) {
                close(target);
            }
        }

        private void close(Target refusing) {
            closed = true;
            refusing.onClosed().run();
        }

        @Override
        public synchronized void close() {
            try {
                target.stream().close();
            } catch (IOException e) {
                // The program has ended before it has read everything.
            }
        }
    }

    /// Prints buffered results before each error.
    private final class AfterResults extends OutputStream {

        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            Output.this.flush();
            errorWrites.incrementAndGet();
            errors.write(bytes, offset, length);
            errors.flush();
        }
    }
}
