package kv.daemon.manual;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.util.List;
import java.util.Map;
import kv.server.flags.Flags;
import org.junit.jupiter.api.Test;

class ProgramModelTest {

    @Test
    void theServerAcceptsTheValuesThatAreCompleted() {
        ProgramModel.VALUES.forEach((flag, values) -> values.forEach(value -> assertInstanceOf(
                Flags.Request.Run.class,
                Flags.read(List.of("--" + flag + "=" + value), Map.of()), flag + "=" + value)));
    }
}
