package kv.shell.render;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// Prints records as comma-separated values, below one line with the names of the columns.
final class CsvRecords {

    private final PrintStream out;
    private final Gson gson;
    private final UnaryOperator<String> cells;
    private List<String> columns = List.of();

    /// @param cells converts the text of each cell before it is quoted
    CsvRecords(PrintStream out, Gson gson, UnaryOperator<String> cells) {
        this.cells = cells;
        this.out = out;
        this.gson = gson;
    }

    /// Prints all records of a result. Columns that only some records have are the last ones.
    void print(List<JsonObject> records) {
        print(records, List.of());
    }

    /// Prints records that may be followed by others.
    ///
    /// @param others the columns that only later records may need
    void print(List<JsonObject> records, List<String> others) {
        if (records.isEmpty()) {
            return;
        }
        if (!records.stream().allMatch(record -> columns.containsAll(record.keySet()))) {
            columns = columns(records, others);
            out.println(String.join(",", columns));
        }
        for (JsonObject record : records) {
            out.println(columns.stream()
                    .map(column -> record.has(column) ? cell(record.get(column)) : "")
                    .collect(Collectors.joining(",")));
        }
    }

    /// Returns the columns so that those for text are at the same place whether or not there is
    /// other data.
    private static List<String> columns(List<JsonObject> records, List<String> others) {
        List<String> columns = new ArrayList<>();
        Set<String> last = new TreeSet<>(others);
        for (JsonObject record : records) {
            for (String name : record.keySet()) {
                String text = name.replace(Records.BASE64, "");
                if (!text.equals(name) || others.contains(name)) {
                    last.add(name);
                }
                if (!columns.contains(text) && !others.contains(name)) {
                    columns.add(text);
                }
            }
        }
        columns.addAll(last);
        return columns;
    }

    private String cell(JsonElement value) {
        String text =
                cells.apply(value.isJsonPrimitive() ? value.getAsString() : gson.toJson(value));
        return text.matches("[^\",\r\n]*") ? text : '"' + text.replace("\"", "\"\"") + '"';
    }
}
