package kv.bundle;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class StartExceptionTest {

    @Test
    void hasOneFullStopBeforeTheAdvice() {
        for (String reason : List.of("it is locked", "it is locked.")) {
            assertEquals("failed: it is locked. Next: wait",
                    new StartException("failed", reason, "wait", null).getMessage());
        }
    }
}
