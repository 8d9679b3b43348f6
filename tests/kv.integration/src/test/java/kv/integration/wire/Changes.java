package kv.integration.wire;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchEvent;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kv.integration.wire.History.Change;

/// Reads the complete history of the keys of [RecordingClient]s with a watcher. Stateless.
@SuppressWarnings("try") // watchers are open for as long as the block runs
public final class Changes {

    private Changes() {
    }

    /// Reads all changes. Makes one more write, which marks the end of the history.
    ///
    /// @param server the client URL of the server
    public static List<Change> of(URI server) throws IOException {
        List<Change> changes = new ArrayList<>();
        var events = new StreamQueue<WatchEvent>();
        try (Client client = Client.builder().endpoints(server.toString()).build();
                Watch.Watcher watcher = client.getWatchClient().watch(text("key"),
                        WatchOption.builder().isPrefix(true).withRevision(1).build(),
                        answer -> answer.getEvents().forEach(events::onNext), events::onError)) {
            long end = client.getKVClient().put(text("key/end"), text("")).join()
                    .getHeader().getRevision();
            for (long revision = 0; revision < end;) {
                WatchEvent event = events.take();
                revision = event.getKeyValue().getModRevision();
                changes.add(new Change(revision, event.getKeyValue().getKey().toString(),
                        event.getEventType() == WatchEvent.EventType.DELETE ? Optional.empty()
                                : Optional.of(event.getKeyValue().getValue().toString())));
            }
        }
        return changes;
    }

    private static ByteSequence text(String text) {
        return ByteSequence.from(text, StandardCharsets.UTF_8);
    }
}
