package kv.transport.peer.link;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;

class UrlPickerTest {

    private static final URI FIRST = URI.create("http://first:2380");
    private static final URI SECOND = URI.create("http://second:2380");

    /// A trial of a URL that never worked would report a fault that the cluster does not have.
    @Test
    void aTrialUsesTheUrlOfTheStreamsWhileTheMemberHasIt() {
        var urls = new UrlPicker(List.of(FIRST, SECOND));
        urls.unreachable(FIRST);
        urls.reached(urls.pick());
        urls.unreachable(SECOND);
        assertEquals(List.of(FIRST, SECOND), List.of(urls.pick(), urls.lastReached()));

        urls.update(List.of(FIRST));
        assertEquals(FIRST, urls.lastReached());
    }
}
