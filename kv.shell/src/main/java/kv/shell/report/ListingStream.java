package kv.shell.report;

import com.google.protobuf.ByteString;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import kv.shell.render.Format;
import kv.shell.render.JsonText;
import kv.shell.render.Listing;

/// Prints the rows of a [Listing] as soon as they are known, for results that are large or have no
/// end. Only a table waits for all of them. CSV waits for many, because its one header must say
/// whether any key is binary. Used by one thread.
public final class ListingStream implements AutoCloseable {

    private static final int MAX_HELD = 10_000;

    private final Format format;
    private final PrintStream out;
    private final List<String> columns;
    private final List<List<Object>> table = new ArrayList<>();
    private final List<List<Object>> held = new ArrayList<>();
    private boolean holds = true;
    private boolean empty = true;

    /// @param format the format that the user has selected
    /// @param columns the names of the columns, as in a [Listing]
    public ListingStream(Format format, PrintStream out, String... columns) {
        this.format = format;
        this.out = out;
        this.columns = List.of(columns);
    }

    /// Whether the user has selected the format for people.
    public boolean simple() {
        return format.name().equals("simple");
    }

    /// Prints a row.
    ///
    /// @param line the row for people, in one or several lines
    /// @param cells the row for programs, a cell for each column
    public void add(String line, Object... cells) {
        List<Object> row = Arrays.asList(cells);
        switch (format.name()) {
            case "simple" -> out.println(line);
            case "table" -> table.add(row);
            case "json" -> out.print((empty ? "[" : ",\n")
                    + JsonText.of(new Listing(columns, List.of(row)).records().getFirst()));
            case "csv", "spreadsheet" -> hold(row);
            default -> format.list(new Listing(columns, List.of(row)));
        }
        empty = false;
    }

    private void hold(List<Object> row) {
        held.add(row);
        if (!holds || held.size() == MAX_HELD
                || held.getFirst().stream().noneMatch(ByteString.class::isInstance)) {
            release();
        }
    }

    /// Prints the rows so far, and each further one at once, for a command without an end.
    public void release() {
        holds = false;
        if (!held.isEmpty()) {
            format.listPart(new Listing(columns, held));
            held.clear();
        }
    }

    /// Prints what can only be printed at the end.
    @Override
    public void close() {
        if (format.name().equals("table") && !empty) {
            format.list(new Listing(columns, table));
        } else if (!held.isEmpty()) {
            format.list(new Listing(columns, held));
        } else if (format.name().equals("json")) {
            out.println(empty ? "[]" : "]");
        }
    }
}
