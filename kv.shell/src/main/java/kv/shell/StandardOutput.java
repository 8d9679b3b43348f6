package kv.shell;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.function.IntConsumer;
import kv.shell.session.ExitCode;

/// Standard output that ends the program if a write fails. Only a closed pipe ends the program
/// without a message: after `| head`, nobody wants the rest.
final class StandardOutput extends OutputStream {

    private final OutputStream file;
    private final PrintStream err;
    private final IntConsumer exit;

    /// @param file the underlying stream, which must be unbuffered
    /// @param exit ends the program with a code
    StandardOutput(OutputStream file, PrintStream err, IntConsumer exit) {
        this.file = file;
        this.err = err;
        this.exit = exit;
    }

    @Override
    public void write(int b) {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        try {
            file.write(bytes, offset, length);
        } catch (IOException e) {
            // Java reports only the text of the error. The launcher sets its language.
            if ("Broken pipe".equals(e.getMessage())) {
                exit.accept(ExitCode.CLOSED_OUTPUT.number());
            } else {
                err.println("Error: the output is incomplete: " + e.getMessage());
                exit.accept(ExitCode.ERROR.number());
            }
        }
    }
}
