package kv.daemon.init;

import java.util.ArrayList;
import java.util.List;

/// One numbered step for the operator.
///
/// @param commands lines for the shell on the machine that has the folder
record Instruction(String text, List<String> commands) {

    static Instruction of(String text, String... commands) {
        return new Instruction(text, List.of(commands));
    }

    /// A step whose commands stop at the first failure, also if they are pasted together.
    static Instruction chained(String text, List<String> commands) {
        List<String> lines = new ArrayList<>(commands);
        for (int i = 0; i < lines.size() - 1; i++) {
            lines.set(i, lines.get(i) + " &&");
        }
        return new Instruction(text, lines);
    }

    static String numbered(List<Instruction> steps) {
        var printed = new StringBuilder();
        int number = 1;
        for (Instruction step : steps) {
            printed.append(number++).append(". ").append(step.text.replace("\n", "\n   "));
            step.commands.forEach(command -> printed.append("\n     ").append(command));
            printed.append('\n');
        }
        return printed.toString();
    }
}
