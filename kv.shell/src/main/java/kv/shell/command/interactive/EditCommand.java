package kv.shell.command.interactive;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.shell.command.access.Invocation;
import kv.shell.command.history.Replacement;
import kv.shell.line.TypedBytes;
import kv.shell.session.CommandFailure;
import kv.shell.session.ExitCode;
import kv.shell.session.UserProgram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// The command `edit KEY`, which opens the value of a key in the user's editor.
@Command(name = "edit", description = "Opens the value of a key in your editor ($VISUAL or $EDITOR)"
        + " and saves it, unless somebody else changes the key in the meantime.")
public final class EditCommand implements Callable<Integer> {

    private static final ByteString LINE_FEED = ByteString.copyFromUtf8("\n");

    private final Invocation kvsh;

    @Parameters(arity = "0..*", paramLabel = "KEY")
    private List<String> arguments = List.of();

    /// @param kvsh the shared flags, connection and streams
    public EditCommand(Invocation kvsh) {
        this.kvsh = kvsh;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (arguments.size() != 1) {
            throw Invocation.badArguments("edit needs one key");
        }
        Replacement key = new Replacement(kvsh.connection(),
                TypedBytes.of(kvsh.place().key(arguments.getFirst())));
        RangeResponse now = key.read(0);
        ByteString before = now.getKvsCount() == 0
                ? ByteString.EMPTY : now.getKvs(0).getValue();
        // Only the user can read temporary files of this method.
        Path file = Files.createTempFile("kvsh-", ".txt");
        Files.write(file, before.toByteArray());
        ByteString after = edited(file, before);
        if (after.equals(before)) {
            Files.delete(file);
            kvsh.out().println("not changed");
            return 0;
        }
        save(key, after, now, file);
        Files.delete(file);
        return 0;
    }

    /// Runs the editor. Most editors end the last line; that line feed is removed if the value had
    /// none.
    private ByteString edited(Path file, ByteString before)
            throws IOException, InterruptedException {
        kvsh.out().flush();
        int status = UserProgram.of(List.of("/bin/sh", "-c", editor(System.getenv()) + " \"$1\"",
                "sh", file.toString())).inheritIO().start().waitFor();
        if (status != 0) {
            Files.delete(file);
            throw new CommandFailure(ExitCode.ERROR, "the editor exited with status " + status
                    + "; nothing was changed. EDITOR names another one");
        }
        ByteString after = ByteString.copyFrom(Files.readAllBytes(file));
        return after.endsWith(LINE_FEED) && !before.endsWith(LINE_FEED)
                ? after.substring(0, after.size() - 1) : after;
    }

    private static String editor(Map<String, String> environment) {
        return Stream.of("VISUAL", "EDITOR").map(environment::get)
                .filter(editor -> editor != null && !editor.isBlank()).findFirst().orElse("vi");
    }

    private void save(Replacement key, ByteString value, RangeResponse now, Path file) {
        String kept = "; your text is in " + file;
        TxnResponse answer;
        try {
            answer = key.put(value, now);
        } catch (KvException | CommandFailure e) {
            throw new CommandFailure(ExitCode.ERROR, e.getMessage() + kept);
        }
        if (!answer.getSucceeded()) {
            throw new CommandFailure(ExitCode.ERROR,
                    "the key was changed at the same time, and its new value stays" + kept);
        }
        kvsh.format().put(answer.getResponses(0).getResponsePut());
    }
}
