package kv.shell.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import kv.shell.render.Format;
import kv.shell.render.Formats;
import kv.shell.session.CommandFailure;
import org.junit.jupiter.api.Test;

class ListingStreamTest {

    private static String print(String name, int rows) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        Format format = new Formats(name, false, false).to(out, out);
        try (ListingStream listing = new ListingStream(format, out, "key", "size")) {
            for (int i = 1; i <= rows; i++) {
                listing.add("line " + i, ByteString.copyFromUtf8("k" + i), i);
            }
        }
        return printed.toString(StandardCharsets.UTF_8);
    }

    @Test
    void printsEveryFormat() {
        assertEquals("line 1\nline 2\n", print("simple", 2));
        assertEquals("[{\"key\":\"k1\",\"size\":1},\n{\"key\":\"k2\",\"size\":2}]\n",
                print("json", 2));
        assertEquals("[]\n", print("json", 0));
        assertEquals("{\"key\":\"k1\",\"size\":1}\n{\"key\":\"k2\",\"size\":2}\n",
                print("jsonl", 2));
        assertEquals("key,size\nk1,1\nk2,2\n", print("csv", 2));
        assertEquals("- key: \"k1\"\n  size: 1\n", print("yaml", 1));
        assertEquals("\"key\" : \"k1\"\n\"size\" : 1\n", print("fields", 1));
        assertEquals(6, print("table", 2).lines().count());
        assertThrows(CommandFailure.class, () -> print("protobuf", 1));
    }

    @Test
    void anEndlessListingHasColumnsForBinaryKeysFromTheStart() {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        var listing = new ListingStream(new Formats("csv", false, false).to(out, out), out, "key");
        listing.add("", ByteString.copyFromUtf8("a"));
        listing.release();
        listing.add("", ByteString.copyFrom(new byte[] {-1}));
        assertEquals("key,key_base64\na,\n,/w==\n", printed.toString(StandardCharsets.UTF_8));
    }

    @Test
    void drawsTheLatestNumbers() {
        Sparkline chart = new Sparkline(4);
        assertEquals("", chart.toString());
        for (long number : new long[] {100, 0, 1, 4, 8}) {
            chart.add(number);
        }
        assertEquals("▁▂▅█", chart.toString());
    }
}
