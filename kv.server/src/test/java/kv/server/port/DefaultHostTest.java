package kv.server.port;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DefaultHostTest {

    @Test
    void findsTheInterfaceWithTheDefaultRoute() {
        assertEquals(Optional.of("eth0"), DefaultHost.device(List.of(
                "Iface Destination Gateway Flags RefCnt Use Metric Mask MTU Window IRTT",
                "docker0 000011AC 00000000 0001 0 0 0 0000FFFF 0 0 0",
                "eth0 00000000 0102A8C0 0003 0 0 0 00000000 0 0 0")));
        assertEquals(Optional.empty(), DefaultHost.device(List.of()));
    }

    @Test
    void ignoresUnreachableRoutesOfVersion6() {
        String any = "0".repeat(32);
        assertEquals(Optional.of("eth0"), DefaultHost.device6(List.of(
                any + " 00 " + any + " 00 " + any + " ffffffff 00000001 00000000 00200200 lo",
                any + " 00 " + any + " 00 fe80" + "0".repeat(28)
                        + " 00000400 00000001 00000000 00000003 eth0")));
    }
}
