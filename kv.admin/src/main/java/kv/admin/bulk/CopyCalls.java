package kv.admin.bulk;

import kv.admin.frame.Call;
import kv.admin.frame.Masks;
import kv.admin.frame.Parameter.Type;
import kv.admin.frame.Refusal;
import kv.admin.frame.Values;
import kv.admin.frame.Visit;
import kv.client.copy.TreeCopy;

/// The calls that copy and rename a key or a folder, like `kvsh cp` and `kvsh mv`. Stateless.
public final class CopyCalls {

    private CopyCalls() {
    }

    /// The call `keys/copy`.
    public static Call copy(Masks masks) {
        return withNames(BulkWrite.call("keys/copy", "Copies keys to another prefix."))
                .returns(BulkWrite.Copied.class, visit -> run(visit, masks, false));
    }

    /// The call `keys/rename`.
    public static Call rename(Masks masks) {
        return withNames(BulkWrite.call("keys/rename", "Moves keys to another prefix."))
                .returns(BulkWrite.Copied.class, visit -> run(visit, masks, true));
    }

    private static Call.Draft withNames(Call.Draft call) {
        return call.needs("prefix", Type.KEY, "The beginning of the keys.")
                .needs("to", Type.KEY, "The beginning of their new names.")
                .takes("single", Type.BOOLEAN, "Whether both parameters are whole keys.");
    }

    private static BulkWrite.Copied run(Visit visit, Masks masks, boolean move) {
        Values values = visit.values();
        var copy = new TreeCopy(
                values.bytes("prefix"), values.bytes("to"), values.flag("single"), move);
        String verb = move ? "rename" : "copy";
        String next = "To continue, " + verb + " again to the same name.";
        var write = new BulkWrite(visit, masks);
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
