package kv.admin.bulk;

import com.google.protobuf.ByteString;
import java.util.Optional;
import kv.admin.frame.Call;
import kv.admin.frame.Masks;
import kv.admin.frame.Parameter.Type;
import kv.admin.frame.Refusal;
import kv.admin.frame.Values;
import kv.admin.frame.Visit;
import kv.client.copy.TreeCopy;
import kv.client.keys.Separator;
import kv.client.undo.Journal;

/// The calls that copy and rename a key or a folder, like `kvsh cp` and `kvsh mv`. Stateless.
public final class CopyCalls {

    static final String SEPARATOR = "separator";

    private CopyCalls() {
    }

    /// The call `keys/copy`.
    public static Call copy(Masks masks, Journals journals) {
        return withNames(BulkWrite.call("keys/copy", "Copies keys to another prefix."))
                .returns(BulkWrite.Copied.class, visit -> run(visit, masks, journals, false));
    }

    /// The call `keys/rename`.
    public static Call rename(Masks masks, Journals journals) {
        return withNames(BulkWrite.call("keys/rename", "Moves keys to another prefix."))
                .returns(BulkWrite.Copied.class, visit -> run(visit, masks, journals, true));
    }

    private static Call.Draft withNames(Call.Draft call) {
        return call.needs("prefix", Type.KEY, "The beginning of the keys.")
                .needs("to", Type.KEY, "The beginning of their new names.")
                .takes("single", Type.BOOLEAN, "Whether both parameters are whole keys.")
                .takes(SEPARATOR, Type.STRING, "Makes `to` mean what it does in kvsh cp and mv: a"
                        + " folder's new name gets this separator at its end, and a single key goes"
                        + " into a name that ends with it.");
    }

    static Optional<Separator> separator(Visit visit) {
        return Optional.of(visit.values()).filter(values -> values.has(SEPARATOR))
                .map(values -> values.text(SEPARATOR)).filter(text -> !text.isEmpty())
                .map(text -> new Separator(ByteString.copyFromUtf8(text)));
    }

    private static BulkWrite.Copied run(
            Visit visit, Masks masks, Journals journals, boolean move) {
        Values values = visit.values();
        ByteString from = values.bytes("prefix");
        ByteString typed = values.bytes("to");
        boolean single = values.flag("single");
        var copy = new TreeCopy(from, separator(visit)
                .map(rule -> rule.newName(from, typed, single)).orElse(typed), single, move);
        String verb = move ? "rename" : "copy";
        String next = "To continue, " + verb + " again to the same name.";
        var write = new BulkWrite(visit, masks, journals, Journal.of(copy));
        return write.run(verb, next, (keys, options) -> {
            String obstacle = copy.obstacle(keys);
            if (!obstacle.isEmpty()) {
                throw Refusal.invalid("Choose another name: " + obstacle + ".");
            }
            var guard = new MaskGuard(masks, copy);
            guard.checkSources(keys);
            copy.run(new ObservedKeys(keys, guard), options, write);
        });
    }
}
