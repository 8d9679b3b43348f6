package kv.daemon.backup.output;

import java.util.List;

/// A table with one row, drawn as by etcdutl. Stateless.
public final class TextTable {

    private TextTable() {
    }

    /// Formats the table.
    ///
    /// @param headings in upper case, centered
    /// @param cells one cell for each heading, aligned to the right
    public static String of(List<String> headings, List<String> cells) {
        StringBuilder top = new StringBuilder("┌");
        StringBuilder names = new StringBuilder("│");
        StringBuilder middle = new StringBuilder("├");
        StringBuilder values = new StringBuilder("│");
        StringBuilder bottom = new StringBuilder("└");
        for (int i = 0; i < cells.size(); i++) {
            int width = Math.max(headings.get(i).length(), cells.get(i).length());
            boolean last = i + 1 == cells.size();
            String line = "─".repeat(width + 2);
            int left = (width - headings.get(i).length()) / 2;
            String name = " ".repeat(left) + headings.get(i);
            top.append(line).append(last ? "┐" : "┬");
            names.append(' ').append(padded(name, width)).append(" │");
            middle.append(line).append(last ? "┤" : "┼");
            values.append(' ').append(" ".repeat(width - cells.get(i).length()))
                    .append(cells.get(i)).append(" │");
            bottom.append(line).append(last ? "┘" : "┴");
        }
        return String.join("\n", top, names, middle, values, bottom);
    }

    private static String padded(String text, int width) {
        return text + " ".repeat(width - text.length());
    }
}
