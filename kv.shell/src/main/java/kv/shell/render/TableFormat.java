package kv.shell.render;

import com.github.freva.asciitable.AsciiTable;
import com.github.freva.asciitable.Column;
import com.github.freva.asciitable.HorizontalAlign;
import java.io.PrintStream;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kv.api.pb.etcdserverpb.HashKVResponse;
import kv.api.pb.etcdserverpb.MemberListResponse;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.StatusResponse;

/// Prints responses that consist of rows as tables.
final class TableFormat implements Format {

    /// Border characters of the table in the order that the table library expects: top border,
    /// header, line below the header, rows, no lines between rows, no footer, bottom border.
    private static final Character[] BOX = {
        '┌', '─', '┬', '┐', '│', '│', '│', '├', '─', '┼', '┤', '│', '│', '│',
        null, null, null, null, null, null, null, null, null, null, null, '└', '─', '┴', '┘',
    };

    private static final int WIDEST = 1000;
    /// The top border, the headers and the line below them.
    private static final int HEAD_LINES = 3;

    private final PrintStream out;
    private final int width;

    /// @param width the number of columns of the interactive shell; 0 elsewhere
    TableFormat(PrintStream out, int width) {
        this.width = width;
        this.out = out;
    }

    @Override
    public String name() {
        return "table";
    }

    @Override
    public void range(RangeResponse answer) {
        if (width == 0) {
            Format.super.range(answer);
        } else {
            list(new Listing(List.of("key", "value", "mod_revision", "version"),
                    new MappedList<>(answer.getKvsList(), pair -> List.of(pair.getKey(),
                            pair.getValue(), pair.getModRevision(), pair.getVersion()))));
        }
    }

    @Override
    public void members(MemberListResponse answer) {
        table(Rows.MEMBER_COLUMNS, Rows.members(answer));
    }

    @Override
    public void statuses(List<Answer<StatusResponse>> answers) {
        table(Rows.STATUS_COLUMNS, answers.stream().map(Rows::status).toList());
    }

    @Override
    public void hashes(List<Answer<HashKVResponse>> answers) {
        table(Rows.HASH_COLUMNS, answers.stream().map(Rows::hash).toList());
    }

    @Override
    public void health(List<Health> endpoints) {
        table(Rows.HEALTH_COLUMNS, endpoints.stream().map(Rows::health).toList());
    }

    @Override
    public void list(Listing listing) {
        table(listing.headings(), listing.cells());
    }

    /// The library builds a table in memory, so it gets one row at a time: first to find the widths
    /// of the columns, and then to print.
    private void table(List<String> headers, List<List<String>> rows) {
        int[] widths = new int[headers.size()];
        for (List<String> row : rows) {
            String top = render(headers, widths, row.toArray()).lines().findFirst().orElseThrow();
            if (width > 0 && top.length() > width) {
                rows.forEach(each -> vertical(headers, each));
                return;
            }
            widths = Stream.of(top.substring(1, top.length() - 1).split("┬"))
                    .mapToInt(String::length).toArray();
        }
        if (rows.isEmpty()) {
            String table = render(headers, widths);
            if (width == 0 || table.indexOf('\n') <= width) {
                out.println(table);
            }
        }
        for (int i = 0; i < rows.size(); i++) {
            List<String> lines =
                    List.of(render(headers, widths, rows.get(i).toArray()).split("\n"));
            lines.subList(i == 0 ? 0 : HEAD_LINES, lines.size() - (i == rows.size() - 1 ? 0 : 1))
                    .forEach(out::println);
        }
    }

    private static String render(List<String> headers, int[] minWidths, Object[]... rows) {
        return AsciiTable.getTable(BOX, IntStream.range(0, headers.size())
                .mapToObj(at -> new Column()
                        .header(headers.get(at))
                        .headerAlign(HorizontalAlign.CENTER)
                        .dataAlign(HorizontalAlign.RIGHT)
                        .minWidth(minWidths[at])
                        .maxWidth(WIDEST))
                .toArray(Column[]::new), rows);
    }

    /// Prints a line for each cell, because a table that the terminal wraps cannot be read.
    private void vertical(List<String> headers, List<String> row) {
        int longest = headers.stream().mapToInt(String::length).max().orElse(1);
        for (int i = 0; i < headers.size(); i++) {
            out.println(String.format("%" + longest + "s │ %s", headers.get(i), row.get(i)));
        }
        out.println();
    }
}
