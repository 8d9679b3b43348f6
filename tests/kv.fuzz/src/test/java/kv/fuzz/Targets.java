package kv.fuzz;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import kv.fuzz.parser.ConsoleTarget;
import kv.fuzz.parser.Http1Target;
import kv.fuzz.parser.Http2Target;
import kv.fuzz.parser.PeerMessagesTarget;
import kv.fuzz.parser.RevocationListsTarget;
import kv.fuzz.parser.RowsTarget;
import kv.fuzz.parser.SavedIndexTarget;
import kv.fuzz.rig.Target;
import kv.member.storage.snapshot.SnapshotBlocksTarget;
import kv.plugin.auth.oidc.OidcTarget;
import kv.transport.tls.ClientHelloTarget;

/// All targets. `-Dkvd.fuzz=http1,saved-index` selects some.
enum Targets {
    HTTP1, HTTP2, ROWS, PEER_MESSAGES, SNAPSHOT_BLOCKS, CLIENT_HELLO, REVOCATION_LISTS, OIDC,
    CONSOLE, SAVED_INDEX;

    /// @param folder an empty folder for the target's files
    Target open(Path folder) throws Exception {
        return switch (this) {
            case HTTP1 -> new Http1Target();
            case HTTP2 -> new Http2Target();
            case ROWS -> new RowsTarget();
            case PEER_MESSAGES -> new PeerMessagesTarget();
            case SNAPSHOT_BLOCKS -> new SnapshotBlocksTarget();
            case CLIENT_HELLO -> new ClientHelloTarget(folder);
            case REVOCATION_LISTS -> new RevocationListsTarget(folder);
            case OIDC -> new OidcTarget();
            case CONSOLE -> new ConsoleTarget();
            case SAVED_INDEX -> new SavedIndexTarget(folder);
        };
    }

    static List<Targets> selected() {
        String names = System.getProperty("kvd.fuzz", "");
        return names.isEmpty() ? List.of(values())
                : Stream.of(names.split(",")).map(Targets::named).toList();
    }

    static Targets named(String name) {
        return Stream.of(values()).filter(target -> target.toString().equals(name)).findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "there is no target " + name + ", only " + List.of(values())));
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
