package kv.fuzz.rig;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WireTest {

    @Test
    void runsNoTaskInsideTheWriteOfAnother() {
        List<String> ended = new ArrayList<>();
        try (var wire = new Wire()) {
            wire.channel().eventLoop().execute(() -> {
                wire.channel().pipeline().writeAndFlush(wire.buffer(new byte[1]));
                ended.add("first");
            });
            wire.channel().eventLoop().execute(() -> ended.add("second"));
            wire.received();
        }

        assertEquals(List.of("first", "second"), ended);
    }
}
