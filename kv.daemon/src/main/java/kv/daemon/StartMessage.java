package kv.daemon;

import java.net.URI;
import java.util.Optional;

/// The short text that a server prints to a terminal after its start.
final class StartMessage {

    private StartMessage() {
    }

    static String text(URI client, Optional<URI> console) {
        return """

                Clients:  %s
                Console:  %s
                Stop:     Ctrl-C
                """.formatted(client, console.map(URI::toString)
                .orElse("off; start with --listen-admin-urls http://127.0.0.1:2390 to open it"));
    }
}
