package kv.member.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecentRecordsTest {

    @Test
    void keepsTheNewestLinesWithinItsLimit() {
        var recent = new RecentRecords();
        String half = "x".repeat(RecentRecords.MAX_BYTES / 2);
        for (String line : List.of("1", half, "2", half)) {
            recent.write(line.getBytes(StandardCharsets.UTF_8));
        }
        assertEquals(List.of("2", half), recent.lines());
        recent.write((half + half + "3").getBytes(StandardCharsets.UTF_8));
        assertEquals(List.of(), recent.lines());
    }
}
