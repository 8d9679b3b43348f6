package kv.admin.keys;

import com.google.protobuf.ByteString;
import java.io.OutputStreamWriter;
import java.nio.charset.StandardCharsets;
import kv.admin.frame.Call;
import kv.admin.frame.Download;
import kv.admin.frame.Parameter.Type;
import kv.admin.frame.Refusal;
import kv.admin.frame.UnfinishedChange;
import kv.admin.frame.Visit;
import kv.api.KvException;
import kv.client.copy.CopyOptions;
import kv.client.copy.Export;
import kv.client.copy.Outcome;
import kv.client.copy.TreeCopy;
import kv.client.keys.KeyOutcomeCounts;
import kv.client.keys.KeySpace;
import kv.client.keys.PagedRange;
import kv.client.leases.LeaseReader;

/// The console's API calls that export and copy all keys with a prefix, as kvsh does. Stateless.
final class Folders {

    private static final String PREFIX_HELP = "The beginning of the keys.";
    /// Servers' default limit on the operations in one transaction.
    private static final int MAX_TXN_OPERATIONS = 128;

    private Folders() {
    }

    /// @param created the number of new keys
    /// @param same the number of keys that already had the value
    /// @param kept the number of keys that had another value, and still have it
    record Copied(long created, long same, long kept) {
    }

    static Call export() {
        return Call.file("keys/export", "Sends keys as a file for `kvsh import`, with all values.")
                .needs("prefix", Type.KEY, PREFIX_HELP)
                .returns(Download.class, Folders::download);
    }

    static Call copy() {
        return Call.change("keys/copy", "Copies keys to another prefix. Existing keys stay.")
                .needs("prefix", Type.KEY, PREFIX_HELP)
                .needs("to", Type.KEY, "The beginning of the copies.")
                .returns(Copied.class, Folders::copy);
    }

    /// After a failure the file has no end mark, so `kvsh import` refuses it.
    private static Download download(Visit visit) {
        ByteString prefix = visit.values().bytes("prefix");
        var range = new PagedRange(KeySpace.of(visit.cluster()), prefix, 0);
        long revision = range.revision();
        return new Download("keys-" + revision + ".json", -1, out -> {
            var text = new OutputStreamWriter(out, StandardCharsets.UTF_8);
            var export = new Export(text, new LeaseReader(visit.cluster())::grantedSeconds);
            export.begin(prefix, revision, range.cluster());
            while (range.hasNext()) {
                export.add(range.next());
            }
            export.end();
            text.flush();
        });
    }

    private static Copied copy(Visit visit) {
        KeySpace keys = KeySpace.of(visit.cluster());
        var copy = new TreeCopy(
                visit.values().bytes("prefix"), visit.values().bytes("to"), false, false);
        String obstacle = copy.obstacle(keys);
        if (!obstacle.isEmpty()) {
            throw Refusal.invalid("Choose another name: " + obstacle + ".");
        }
        KeyOutcomeCounts<Outcome> done = new KeyOutcomeCounts<>();
        try {
            copy.run(keys, new CopyOptions(false, false, MAX_TXN_OPERATIONS),
                    (outcome, key) -> done.add(outcome));
        } catch (KvException refusal) {
            throw done.isEmpty() ? refusal : new UnfinishedChange(
                    refusal, "copy", done, "To continue, copy again to the same name.");
        }
        return new Copied(
                done.count(Outcome.CREATED), done.count(Outcome.SAME), done.count(Outcome.KEPT));
    }
}
