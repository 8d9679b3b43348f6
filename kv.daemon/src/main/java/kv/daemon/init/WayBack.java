package kv.daemon.init;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The end of a printed procedure: how to call the procedure off, and up to which step.
///
/// Its commands have no numbers and less indentation, so that neither a person nor a script takes
/// them for further steps.
final class WayBack {

    private final ShellCommands shell;
    private final List<Instruction> beforeUndo = new ArrayList<>();
    private final List<Instruction> steps = new ArrayList<>();
    private Optional<String> changeName = Optional.empty();
    private boolean stopsMembers;
    private Optional<Limit> limit = Optional.empty();

    /// @param step the first step that cannot be undone; empty for the copying of the files, whose
    ///     step is made when the procedure is printed
    /// @param afterwards says why, or what the operator can still do
    private record Limit(Optional<Instruction> step, String afterwards) {
    }

    WayBack(ShellCommands shell) {
        this.shell = shell;
    }

    /// Begins the way back with the undo of the folder's change.
    void undo(String name) {
        changeName = Optional.of(name);
    }

    /// Lets the undo proceed without the members that the procedure has stopped.
    void expectStoppedMembers() {
        stopsMembers = true;
    }

    void beforeUndo(Instruction step) {
        beforeUndo.add(step);
    }

    void add(Instruction step) {
        steps.add(step);
    }

    /// Only the first call counts, so callers name their steps in the order of the procedure.
    void endsAt(Instruction step, String afterwards) {
        limit = limit.or(() -> Optional.of(new Limit(Optional.of(step), afterwards)));
    }

    /// Like [#endsAt], for the step that copies the files.
    void endsAtCopying(String afterwards) {
        limit = limit.or(() -> Optional.of(new Limit(Optional.empty(), afterwards)));
    }

    /// @param procedure the numbered steps
    /// @param copying the step among them that copies the files, if there is one
    String text(List<Instruction> procedure, Optional<Instruction> copying) {
        List<Instruction> all = new ArrayList<>(steps);
        changeName.ifPresent(name -> all.addFirst(Instruction.of(
                "Undo the change of the folder. If the undo is refused, stop here:",
                shell.init("undo " + name + (stopsMembers ? " " + UndoCheck.IGNORE_FLAG : "")))));
        all.addAll(0, beforeUndo);
        if (all.isEmpty()) {
            return "";
        }
        all.add(Instruction.of(
                "Check the cluster, and follow the advice of the check:", shell.init("check")));
        var text = new StringBuilder("\n" + heading(procedure, copying) + "\n");
        for (Instruction step : all) {
            text.append("- ").append(step.text().replace("\n", "\n  ")).append('\n');
            step.commands().forEach(command -> text.append("    ").append(command).append('\n'));
        }
        return text.toString();
    }

    private String heading(List<Instruction> procedure, Optional<Instruction> copying) {
        if (limit.isEmpty()) {
            return "To go back, at any step:";
        }
        Optional<Instruction> step = limit.get().step().or(() -> copying);
        if (step.isEmpty()) {
            // Members that run in the folder have no step for copying, and load the files at once.
            return "To go back, unless a member has loaded the new files:";
        }
        int number = 1 + procedure.indexOf(step.get());
        if (number == 0) {
            throw new IllegalStateException("the procedure lacks its irreversible step: " + step);
        }
        return "Step " + number + " cannot be undone. " + limit.get().afterwards()
                + "\nTo go back before step " + number + " has taken effect:";
    }
}
