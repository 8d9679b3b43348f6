package kv.server.assembly;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class OwnThreadTest {

    @Test
    void aCallbackOfTheStopMayCloseTheServerAgain() {
        var assembly = new Assembly();
        var stopped = new AtomicBoolean();
        assembly.add(Part.MEMBER, () -> OwnThread.run(assembly::close));
        assembly.add(Part.PLUGINS, () -> stopped.set(true));
        OwnThread.run(assembly::close);
        assertTrue(stopped.get());
    }
}
