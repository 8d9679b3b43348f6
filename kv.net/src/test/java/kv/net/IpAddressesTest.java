package kv.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class IpAddressesTest {

    @ParameterizedTest
    @CsvSource({"10.0.0.1, 10.0.0.1", "::, 0:0:0:0:0:0:0:0", "[::1], 0:0:0:0:0:0:0:1",
        "::FFFF:10.0.0.1, 10.0.0.1", "fe80::1%7, fe80:0:0:0:0:0:0:1%7"})
    void convertsALiteral(String text, String canonical) {
        assertEquals(canonical, IpAddresses.literal(text).getHostAddress());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "[]", "localhost", "[localhost]", "127.1", "1", "010.0.0.1",
        "256.0.0.1", "[10.0.0.1]", "10.0.0.1:80", "[::1]:80", "[::1", ":::", "1:2:3", "::1%"})
    void refusesNamesAndMalformedAddresses(String text) {
        assertThrows(IllegalArgumentException.class, () -> IpAddresses.literal(text));
        assertEquals(Optional.empty(), IpAddresses.parse(text));
    }
}
