package kv.shell.render;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import kv.api.text.TextBuffer;
import kv.api.text.TextBuffer.Escapes;

/// Prints records as comma-separated values, below one line with the names of the columns.
final class CsvRecords {

    private static final Escapes DOUBLED_QUOTES = new Escapes(next -> next == '"' ? "\"\"" : null);

    private final PrintStream out;
    private final UnaryOperator<String> cells;
    /// The part of the current row that is not yet printed, so that a warning comes before it.
    private final TextBuffer row = new TextBuffer(0);
    private List<String> columns = List.of();
    /// Whether the current cell has begun with a quote.
    private boolean quoted;

    /// @param cells converts the text of each cell before it is quoted
    CsvRecords(PrintStream out, UnaryOperator<String> cells) {
        this.cells = cells;
        this.out = out;
    }

    /// Prints all records of a result. Columns that only some records have are the last ones.
    void print(List<Map<String, Object>> records) {
        print(records, List.of());
    }

    /// Prints records that may be followed by others.
    ///
    /// @param others the columns that only later records may need
    void print(List<Map<String, Object>> records, List<String> others) {
        if (records.isEmpty()) {
            return;
        }
        if (!records.stream().allMatch(record -> columns.containsAll(record.keySet()))) {
            columns = columns(records, others);
            out.println(String.join(",", columns));
        }
        records.forEach(this::printRow);
    }

    private void printRow(Map<String, Object> record) {
        for (int i = 0; i < columns.size(); i++) {
            if (i > 0) {
                row.append(',');
            }
            Object cell = record.get(columns.get(i));
            if (cell != null) {
                addCell(cell);
            }
        }
        row.append('\n').moveTo(out);
    }

    /// Returns the columns so that those for text are at the same place whether or not there is
    /// other data.
    private static List<String> columns(List<Map<String, Object>> records, List<String> others) {
        List<String> columns = new ArrayList<>();
        Set<String> last = new TreeSet<>(others);
        Set<String> names = new LinkedHashSet<>();
        records.forEach(record -> names.addAll(record.keySet()));
        for (String name : names) {
            String text = name.replace(Records.BASE64, "");
            if (!text.equals(name) || others.contains(name)) {
                last.add(name);
            }
            if (!columns.contains(text) && !others.contains(name)) {
                columns.add(text);
            }
        }
        columns.addAll(last);
        return columns;
    }

    private void addCell(Object value) {
        if (value instanceof Map || value instanceof List) {
            JsonText.write(value, piece -> addPiece(new String(piece, StandardCharsets.UTF_8)));
        } else {
            addPiece(value.toString());
        }
        if (quoted) {
            row.append('"');
        }
        quoted = false;
    }

    /// Adds text to the current cell. If there are several pieces, the first one needs quotes: it
    /// is long JSON, which has a quote or a comma.
    private void addPiece(String piece) {
        byte[] text = cells.apply(piece).getBytes(StandardCharsets.UTF_8);
        if (quoted) {
            row.moveTo(out);
        } else if (needsQuotes(text)) {
            quoted = true;
            row.append('"');
        }
        row.append(text, DOUBLED_QUOTES);
    }

    private static boolean needsQuotes(byte[] text) {
        for (byte next : text) {
            if (next <= ',' && (next == '"' || next == ',' || next == '\r' || next == '\n')) {
                return true;
            }
        }
        return false;
    }
}
