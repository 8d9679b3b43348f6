package kv.server.assembly;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Map;
import java.util.Optional;
import kv.member.config.RefusedStart;
import org.junit.jupiter.api.Test;

class PlatformTest {

    @Test
    void acceptsOtherArchitecturesOnlyWithTheirName() {
        assertDoesNotThrow(() -> Platform.check("aarch64", Map.of()));
        assertDoesNotThrow(() -> Platform.check("riscv64", Map.of(Platform.OVERRIDE, "riscv64")));
        RefusedStart refusal = assertThrows(RefusedStart.class,
                () -> Platform.check("riscv64", Map.of(Platform.OVERRIDE, "arm")));
        assertEquals(Optional.of("set ETCD_UNSUPPORTED_ARCH=riscv64"), refusal.nextStep());
    }
}
