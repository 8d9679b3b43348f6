package kv.admin.watch;

import kv.admin.frame.Area;
import kv.admin.frame.Call;
import kv.admin.frame.Masks;
import kv.admin.frame.Parameter.Type;

/// The page `/watch`: changes of keys as they happen.
///
/// @param masks keys whose values are hidden
public record WatchArea(Masks masks) {

    /// The page and its calls.
    public Area area() {
        return Area.of("watch", "Watch", Call.live("watch", "Sends changes of keys.")
                .takes("key", Type.KEY, "A single key.")
                .takes("prefix", Type.KEY, "The beginning of the keys; all keys if both are"
                        + " missing.")
                .takes("revision", Type.INTEGER, "The first revision; changes from now on if it is"
                        + " missing.")
                .takes("text", Type.STRING, "Sends only changes whose key or value contains it.")
                .takes("all", Type.BOOLEAN, "Whether to send the changes without the text too.")
                .takes("previous", Type.BOOLEAN, "Whether to send the values before the changes.")
                .returns(KeyWatch.Changes.class, visit -> new KeyWatch(visit, masks)));
    }
}
