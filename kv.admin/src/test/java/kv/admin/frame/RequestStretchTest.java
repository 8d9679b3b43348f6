package kv.admin.frame;

import com.google.protobuf.ByteString;
import java.util.List;
import kv.testing.Stretch;
import org.junit.jupiter.api.Test;

/// The console's requests at their limits.
class RequestStretchTest {

    private static final int LIMIT = 4 << 20;
    private static final List<Parameter> DECLARED = Call.change("a", "A change.")
            .needs("a", Parameter.Type.ARRAY, "A list.").signature(String.class).parameters();

    @Test
    void bodies() {
        Stretch.upTo(LIMIT, body -> Values.ofBody(DECLARED, body).summary())
                .orRefusedWith(Refusal.class).check("{\"a\":[<<1>>]}", "{\"a\":<<[>><<]>>}",
                        "{\"a\":[\"<<\\u0041>>\"]}");
        Stretch.upTo(LIMIT / 32, body -> Values.ofBody(DECLARED, body).summary())
                .check("{\"a\":[<<1,>>1]}", "{\"a\":[{<<\"value{n}\":1,>>\"b\":1}]}");
    }

    @Test
    void maskedKeys() {
        Masks masks = Masks.of(List.of("*/secrets/*/tls/*.key"));
        Stretch.upTo(LIMIT / 16, key -> masks.hide(ByteString.copyFromUtf8(key)))
                .check("<</secrets/>>");
    }
}
