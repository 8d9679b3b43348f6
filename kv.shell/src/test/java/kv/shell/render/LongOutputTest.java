package kv.shell.render;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonNull;
import com.google.protobuf.ByteString;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import kv.api.pb.etcdserverpb.DeleteRangeResponse;
import kv.api.pb.mvccpb.KeyValue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Long output is printed in pieces, which leave no trace in it.
class LongOutputTest {

    private static final int KEYS = 5_000;
    private static final DeleteRangeResponse DELETED = DeleteRangeResponse.newBuilder()
            .addAllPrevKvs(Collections.nCopies(KEYS, KeyValue.newBuilder()
                    .setKey(ByteString.copyFromUtf8("-k"))
                    .setValue(ByteString.copyFromUtf8("a;=1")).build()))
            .build();

    private int longestWrite;

    private String printed(String format, Consumer<Format> action) {
        var bytes = new ByteArrayOutputStream();
        var out = new PrintStream(bytes, false, StandardCharsets.UTF_8) {
            @Override
            public void print(String text) {
                longestWrite = Math.max(longestWrite, text.length());
                super.print(text);
            }

            @Override
            public void println(String text) {
                print(text + "\n");
            }

            @Override
            public void write(byte[] data, int offset, int length) {
                longestWrite = Math.max(longestWrite, length);
                super.write(data, offset, length);
            }

            @Override
            public void flush() {
                throw new AssertionError("output that is flushed gets no pager");
            }
        };
        action.accept(new Formats(format, false, false)
                .to(out, new PrintStream(new ByteArrayOutputStream())));
        return bytes.toString(StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @ValueSource(strings = {"json", "jsonl", "yaml", "csv", "spreadsheet", "protobuf"})
    void noFormatBuildsALongRecord(String name) {
        assertTrue(printed(name, format -> format.delete(DELETED)).length() > 50_000);
        assertTrue(longestWrite < 20_000, longestWrite + " characters at once");
    }

    @Test
    void aLongCellIsQuotedOnce() {
        String pair = "{`key`:`-k`,`create_revision`:0,`mod_revision`:0,`version`:0,"
                + "`value`:`a;'=1`,`lease`:``}";
        assertEquals("deleted,prev_kvs\n0,\"["
                        + String.join(",", Collections.nCopies(KEYS, pair)).replace("`", "\"\"")
                        + "]\"\n",
                printed("spreadsheet", format -> format.delete(DELETED)));
    }

    @Test
    void theRowsOfATableShareTheirWidths() {
        var listing = new Listing(List.of("a", "name"),
                List.of(List.of(1, "x"), List.of(12_345, "two\nlines"), List.of(3, "")));
        assertEquals("""
                ┌───────┬───────┐
                │   A   │ NAME  │
                ├───────┼───────┤
                │     1 │     x │
                │ 12345 │   two │
                │       │ lines │
                │     3 │       │
                └───────┴───────┘
                """, printed("table", format -> format.list(listing)));
        assertTrue(longestWrite < 60, longestWrite + " characters at once");
    }

    @Test
    void onlyJsonPrintsNull() {
        var listing = new Listing(List.of("a", "b"), List.of(List.of(1, JsonNull.INSTANCE)));
        assertEquals("[{\"a\":1,\"b\":null}]\n", printed("json", format -> format.list(listing)));
        assertEquals("{\"a\":1}\n", printed("jsonl", format -> format.list(listing)));
    }
}
