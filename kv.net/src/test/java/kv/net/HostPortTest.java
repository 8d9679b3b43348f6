package kv.net;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HostPortTest {

    @Test
    void parsesNamesAndAddresses() {
        assertEquals(Optional.of(new HostPort("node", 2379)), HostPort.parse("node:2379"));
        assertEquals(Optional.of(new HostPort("::1", 1)), HostPort.parse("[::1]:1"));
        assertEquals("[::1]:1", new HostPort("::1", 1).toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "", "foo", "foo:", "foo:x", "::1:2379", "[::1:2379", "foo:65536", "a:-1"
    })
    void refusesOtherTexts(String text) {
        assertEquals(Optional.empty(), HostPort.parse(text));
    }
}
