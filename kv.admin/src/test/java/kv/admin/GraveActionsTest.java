package kv.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kv.client.safety.GraveAction;
import org.junit.jupiter.api.Test;

/// Scripts name grave actions as text, so the compiler notices neither a new nor a renamed one.
class GraveActionsTest {

    private static final Pattern USE = Pattern.compile("(?:GraveAction\\.|agreed\\(\")([A-Z_]+)");

    @Test
    void theConsoleUsesTheQuestionOfEachActionThatItOffers() throws IOException {
        // GraveAction itself chooses between these two.
        Set<GraveAction> asked =
                EnumSet.of(GraveAction.ADD_VOTER, GraveAction.ADD_VOTER_WITHOUT_QUORUM);
        try (Stream<Path> files = Files.walk(Path.of("src/main"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                USE.matcher(Files.readString(file)).results()
                        .forEach(use -> asked.add(GraveAction.valueOf(use.group(1))));
            }
        }
        var notOffered = EnumSet.of(GraveAction.CHANGE_PEER_URLS, GraveAction.ENABLE_DOWNGRADE);
        assertEquals(EnumSet.complementOf(notOffered), asked);
    }
}
