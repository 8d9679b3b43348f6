package kv.shell.render;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/// The result of a command that etcdctl does not have, as a table. Every output format except
/// protobuf can print it.
///
/// @param columns the names of the columns in lower case, with underscores
/// @param rows the cells of each row: text, numbers, booleans or bytes
public record Listing(List<String> columns, List<List<Object>> rows) {

    private static final int GAP = 2;

    /// Creates a record for each row.
    public List<Map<String, Object>> records() {
        return new MappedList<>(rows, this::toRecord);
    }

    private Map<String, Object> toRecord(List<Object> row) {
        Map<String, Object> record = new LinkedHashMap<>();
        for (int column = 0; column < columns.size(); column++) {
            Records.add(record, columns.get(column), row.get(column));
        }
        return record;
    }

    /// Returns the fields that records have in place of a column whose bytes are no text.
    List<String> binaryFields() {
        return IntStream.range(0, columns.size())
                .filter(at -> rows.stream().anyMatch(row -> row.get(at) instanceof ByteString))
                .mapToObj(at -> columns.get(at) + Records.BASE64).toList();
    }

    /// Returns the cells as text.
    List<List<String>> cells() {
        return new MappedList<>(rows, row -> row.stream().map(Listing::text).toList());
    }

    private static String text(Object cell) {
        return cell instanceof ByteString bytes ? GoText.quoted(bytes) : String.valueOf(cell);
    }

    /// Returns the names of the columns as headings.
    List<String> headings() {
        return columns.stream()
                .map(name -> name.toUpperCase(Locale.ROOT).replace('_', ' ')).toList();
    }

    /// Returns a line for the headings and one for each row. Numbers are aligned to the right.
    List<String> lines() {
        List<List<String>> all = new ArrayList<>(List.of(headings()));
        all.addAll(cells());
        int[] widths = new int[columns.size()];
        for (List<String> row : all) {
            for (int column = 0; column < widths.length; column++) {
                widths[column] = Math.max(widths[column], row.get(column).length());
            }
        }
        return all.stream().map(row -> line(row, widths)).toList();
    }

    private String line(List<String> row, int[] widths) {
        StringBuilder line = new StringBuilder();
        for (int column = 0; column < widths.length; column++) {
            String cell = row.get(column);
            int space = widths[column] - cell.length();
            boolean right = isNumber(column);
            line.repeat(' ', right ? space : 0).append(cell).repeat(' ', right ? 0 : space)
                    .repeat(' ', GAP);
        }
        return line.toString().stripTrailing();
    }

    private boolean isNumber(int column) {
        return !rows.isEmpty() && rows.getFirst().get(column) instanceof Number;
    }
}
