package kv.shell.render;

import java.io.PrintStream;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/// Finds what a spreadsheet would run as a formula in a cell of CSV. Stateless.
final class SpreadsheetFormulas {

    /// A spreadsheet treats the full-width forms of `-`, `=`, `+` and `@` like the ASCII ones.
    private static final String SIGNS = "-=+@\uff0d\uff1d\uff0b\uff20";
    /// A spreadsheet that expects another separator than the comma also starts a cell after a
    /// semicolon, a tab or a line break.
    private static final Pattern FORMULA_START =
            Pattern.compile("(^|[;\\t\\r\\n])(?=[ \"]*+[" + SIGNS + "])");
    private static final Pattern NUMBER = Pattern.compile("-[0-9]+(\\.[0-9]+)?");

    private SpreadsheetFormulas() {
    }

    /// Puts an apostrophe before each formula, which makes it text.
    static String asText(String cell) {
        return !mayHaveFormula(cell) || NUMBER.matcher(cell).matches()
                ? cell : FORMULA_START.matcher(cell).replaceAll("$1'");
    }

    /// Spares most cells the search for the pattern, which is much slower.
    private static boolean mayHaveFormula(String cell) {
        boolean atStart = true;
        for (char next : cell.toCharArray()) {
            if (atStart && SIGNS.indexOf(next) >= 0) {
                return true;
            }
            atStart = next == ';' || next < ' ' || atStart && (next == ' ' || next == '"');
        }
        return false;
    }

    /// Returns a function that leaves cells as they are, and warns of the first formula.
    static UnaryOperator<String> warnOnce(PrintStream err) {
        var warned = new AtomicBoolean();
        return cell -> {
            if (!warned.get() && !asText(cell).equals(cell)) {
                warned.set(true);
                err.println("Warning: a spreadsheet would run a cell of this output as a formula;"
                        + " for spreadsheets, use -w spreadsheet");
            }
            return cell;
        };
    }
}
