package kv.plugin.api.v2.store;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import kv.plugin.api.v2.tree.Event.Action;

/// Counts operations for `/v2/stats/store`. Successful writes include those of all members; all
/// other counters only include this member's operations. Thread-safe.
final class Statistics {

    private static final List<Action> SHOWN = List.of(Action.GET, Action.SET, Action.DELETE,
            Action.UPDATE, Action.CREATE, Action.COMPARE_AND_SWAP, Action.COMPARE_AND_DELETE);

    private final Map<Action, Long> successes = new ConcurrentHashMap<>();
    private final Map<Action, Long> failures = new ConcurrentHashMap<>();

    void success(Action action) {
        successes.merge(action, 1L, Long::sum);
    }

    void failure(Action action) {
        failures.merge(action, 1L, Long::sum);
    }

    /// Returns the counters in etcd's JSON format.
    String json(int watchers) {
        var json = new JsonObject();
        for (Action action : SHOWN) {
            String name = action == Action.GET || action == Action.SET
                    ? action.text() + "s" : action.text();
            json.addProperty(name + "Success", successes.getOrDefault(action, 0L));
            json.addProperty(name + "Fail", failures.getOrDefault(action, 0L));
        }
        json.addProperty("expireCount", successes.getOrDefault(Action.EXPIRE, 0L));
        json.addProperty("watchers", watchers);
        return json.toString();
    }
}
