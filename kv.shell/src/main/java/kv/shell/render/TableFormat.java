package kv.shell.render;

import com.github.freva.asciitable.AsciiTable;
import com.github.freva.asciitable.Column;
import com.github.freva.asciitable.HorizontalAlign;
import java.io.PrintStream;
import java.util.List;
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
                    answer.getKvsList().stream().map(pair -> List.<Object>of(pair.getKey(),
                            pair.getValue(), pair.getModRevision(), pair.getVersion())).toList()));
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

    private void table(List<String> headers, List<List<String>> rows) {
        Column[] columns = headers.stream()
                .map(header -> new Column()
                        .header(header)
                        .headerAlign(HorizontalAlign.CENTER)
                        .dataAlign(HorizontalAlign.RIGHT)
                        .maxWidth(WIDEST))
                .toArray(Column[]::new);
        Object[][] cells = rows.stream().map(List::toArray).toArray(Object[][]::new);
        String table = AsciiTable.getTable(BOX, columns, cells);
        if (width > 0 && table.indexOf('\n') > width) {
            rows.forEach(row -> vertical(headers, row));
        } else {
            out.println(table);
        }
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
