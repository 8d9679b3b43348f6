package kv.member.events;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import kv.api.events.EventKind;
import org.junit.jupiter.api.Test;

class DebouncedFaultTest {

    @Test
    void aStateThatComesAndGoesIsOneTroubleWithItsTrueTimes() {
        long msNs = 1_000_000;
        List<String> found = new ArrayList<>();
        var fault = new DebouncedFault(
                new DebouncedFault.Debounce(EventKind.CONTACT_LOST, 2, EventKind.CONTACT_BACK, 3),
                1, (atNs, event) -> found.add(event.kind() + " " + atNs / msNs + " " + event.ms()));
        String polls = ".x.xx..x.x....x.";
        for (int at = 0; at < polls.length(); at++) {
            fault.onPoll(polls.charAt(at) == 'x', (at - 1) * msNs, at * msNs);
        }
        assertEquals(List.of("lost 2 null", "back 10 8"), found);
    }
}
