package kv.plugin.auth.oidc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.OctetSequenceKey;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class IssuerKeysTest {

    private final ArrayDeque<Runnable> fetches = new ArrayDeque<>();
    private final List<JWK> published =
            new ArrayList<>(List.of(new OctetSequenceKey.Builder(new byte[1]).build()));
    private Instant now = Instant.ofEpochSecond(1_800_000_000);

    @Test
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void nobodyWaitsForAnIssuerThatHasFailedAndNowHangs() {
        var keys = new IssuerKeys(() -> {
            if (published.isEmpty()) {
                throw new IOException("down");
            }
            return List.of(published.removeFirst());
        }, fetches::add, _ -> { }, () -> now, (_, _, _) -> { });
        for (int i = 0; i < 2; i++) {
            keys.prefetch();
            fetches.remove().run();
            now = now.plus(IssuerKeys.MAX_AGE);
        }
        assertTrue(keys.anyMatch(_ -> true));
        assertThrows(CompletionException.class, () -> keys.anyMatch(_ -> false));
        assertEquals(1, fetches.size());
    }
}
