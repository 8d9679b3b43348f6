package kv.shell.command.interactive;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.client.syntax.Syntax;
import kv.client.syntax.SyntaxError;
import kv.client.values.EditRisk;
import kv.client.values.ValueForms;
import kv.shell.command.access.Invocation;
import kv.shell.command.history.Replacement;
import kv.shell.line.TypedBytes;
import kv.shell.session.CommandFailure;
import kv.shell.session.ConfirmationPrompt;
import kv.shell.session.ExitCode;
import kv.shell.session.UserProgram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The command `edit KEY`, which opens the value of a key in the user's editor.
@Command(name = "edit", description = "Opens the value of a key in your editor ($VISUAL or $EDITOR)"
        + " and saves it, unless somebody else changes the key in the meantime. Asks before"
        + " it opens a binary value or saves broken JSON or YAML; without a terminal, it refuses"
        + " the first and warns of the second. Refuses Kubernetes objects in protobuf.")
public final class EditCommand implements Callable<Integer> {

    private static final ByteString LINE_FEED = ByteString.copyFromUtf8("\n");
    private static final ByteString CARRIAGE_RETURN = ByteString.copyFromUtf8("\r");

    private final Invocation kvsh;

    @Parameters(arity = "0..*", paramLabel = "KEY")
    private List<String> arguments = List.of();

    @Option(names = "--force",
            description = "open a binary value without a question, even a Kubernetes object")
    private boolean force;

    /// @param kvsh the shared flags, connection and streams
    public EditCommand(Invocation kvsh) {
        this.kvsh = kvsh;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (arguments.size() != 1) {
            throw Invocation.badArguments("edit needs one key");
        }
        ByteString name = TypedBytes.of(kvsh.place().key(arguments.getFirst()));
        Replacement key = new Replacement(kvsh.connection(), name);
        RangeResponse now = key.read(0);
        ByteString before = now.getKvsCount() == 0
                ? ByteString.EMPTY : now.getKvs(0).getValue();
        if (!force) {
            EditRisk.of(before).ifPresent(risk -> refuseOrAsk(risk, before));
        }
        Syntax syntax = Syntax.of(name, before);
        // Only the user can read temporary files of this method.
        Path file = Files.createTempFile("kvsh-", syntax.extension());
        Files.write(file, before.toByteArray());
        ByteString after = edited(file, before);
        while (!after.equals(before) && syntax.afterEdit(name, after).check(after)
                .filter(error -> wantsToEditAgain(error, file)).isPresent()) {
            after = edited(file, before);
        }
        if (after.equals(before)) {
            Files.delete(file);
            kvsh.out().println("not changed");
            return 0;
        }
        save(key, after, now, file);
        Files.delete(file);
        return 0;
    }

    /// Returns only if the value is to be opened in spite of the risk.
    private void refuseOrAsk(EditRisk risk, ByteString value) {
        if (risk == EditRisk.KUBERNETES || !canAsk()) {
            boolean decodable = ValueForms.kubernetesTitle(value).isPresent();
            throw new CommandFailure(ExitCode.ERROR, "nothing was changed. " + risk.explanation()
                    + (decodable ? "\nget -w decoded shows the object, and " : "\n")
                    + "edit --force opens its bytes.");
        }
        kvsh.err().println("Warning: " + risk.explanation());
        if (kvsh.input().answer("Edit it anyway? (yes/no) ")
                .filter(ConfirmationPrompt::isYes).isEmpty()) {
            throw new CommandFailure(ExitCode.INTERRUPTED, "nothing was changed");
        }
    }

    /// The lines of a script or a pipe are not answers.
    private boolean canAsk() {
        return kvsh.interactive()
                || kvsh.onTerminal() && System.console() != null && System.console().isTerminal();
    }

    /// Warns of a mistake. Returns false if the text is to be saved anyway.
    ///
    /// @throws CommandFailure if the user quits
    private boolean wantsToEditAgain(SyntaxError error, Path file) {
        kvsh.err().println("Warning: " + error.sentence());
        if (!canAsk()) {
            return false;
        }
        String answer = kvsh.input().answer("Edit again, save anyway or quit? (EDIT/save/quit) ")
                .orElse("quit");
        return switch (answer.strip().toLowerCase(Locale.ROOT)) {
            case "", "e", "edit" -> true;
            case "s", "save" -> false;
            default -> throw new CommandFailure(
                    ExitCode.INTERRUPTED, "nothing was changed" + keptIn(file));
        };
    }

    private static String keptIn(Path file) {
        return "; your text is in " + file;
    }

    /// Runs the editor.
    private ByteString edited(Path file, ByteString before)
            throws IOException, InterruptedException {
        kvsh.out().flush();
        int status = UserProgram.of(List.of("/bin/sh", "-c", editor(System.getenv()) + " \"$1\"",
                "sh", file.toString())).inheritIO().start().waitFor();
        ByteString after = ByteString.copyFrom(Files.readAllBytes(file));
        if (status != 0) {
            boolean untouched = after.equals(before);
            if (untouched) {
                Files.delete(file);
            }
            throw new CommandFailure(ExitCode.ERROR,
                    "the editor exited with status " + status + "; nothing was changed"
                            + (untouched ? ". EDITOR names another one" : keptIn(file)));
        }
        return withoutAddedLineEnd(before, after);
    }

    /// Most editors end the last line, even if the value had no line end there.
    private static ByteString withoutAddedLineEnd(ByteString before, ByteString after) {
        if (!after.endsWith(LINE_FEED) || before.endsWith(LINE_FEED)) {
            return after;
        }
        boolean addedReturn = after.endsWith(CARRIAGE_RETURN.concat(LINE_FEED))
                && !before.endsWith(CARRIAGE_RETURN);
        return after.substring(0, after.size() - (addedReturn ? 2 : 1));
    }

    private static String editor(Map<String, String> environment) {
        return Stream.of("VISUAL", "EDITOR").map(environment::get)
                .filter(editor -> editor != null && !editor.isBlank()).findFirst().orElse("vi");
    }

    private void save(Replacement key, ByteString value, RangeResponse now, Path file) {
        String kept = keptIn(file);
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
