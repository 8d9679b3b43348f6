package kv.api.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimeTextTest {

    @ParameterizedTest
    @ValueSource(strings = {"t09:30z", "T10:30+01", "T10:30:00.000+0100", " 09:30:00 UTC",
        " 15:00:00 GMT+5:30", " 01:30:00 UTC-8", " 10:30:00 +01:00"})
    void readsZones(String time) {
        assertEquals(Optional.of(Instant.parse("2026-01-31T09:30:00Z")),
                TimeText.parseZoned("2026-01-31" + time));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " 09:30", " 09:30 CST", " 25:00Z", " 09:30+19", " 09:30Z+1"})
    void refusesAmbiguousAndInvalidTimes(String time) {
        assertEquals(Optional.empty(), TimeText.parseZoned("2026-01-31" + time));
    }

    @Test
    void aDamagedTimeIsRefusedOrMeansTheSameInEveryZone() {
        var random = new Random(1);
        String[] pieces = ",0,9,:,.,+,-, ,T,Z,UTC".split(",");
        int accepted = 0;
        for (int round = 0; round < 5000; round++) {
            var text = new StringBuilder("2026-01-31 09:30:00.5 UTC+01:00");
            int at = random.nextInt(text.length());
            text.replace(at, at + random.nextInt(12), pieces[random.nextInt(pieces.length)]);
            Optional<Instant> time = TimeText.parseZoned(text.toString());
            if (time.isPresent()) {
                accepted++;
                assertEquals(time, TimeText.parse(text.toString(), ZoneOffset.ofHours(7)));
            }
        }
        assertTrue(accepted > 100);
    }
}
