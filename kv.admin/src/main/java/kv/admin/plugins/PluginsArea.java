package kv.admin.plugins;

import java.util.List;
import kv.admin.cluster.Rights;
import kv.admin.frame.Area;
import kv.admin.frame.Call;
import kv.admin.frame.Visit;
import kv.api.spi.console.OwnMember;

/// The page `plugins`. Immutable.
///
/// @param own the member that runs the console
public record PluginsArea(OwnMember own) {

    /// All plugins of the member that runs the console.
    record Plugins(List<OwnMember.Plugin> plugins) {
    }

    /// The page with its calls.
    public Area area() {
        return Area.of("plugins", "Plugins",
                Call.read("plugins", "Lists the plugins of the member that runs this console."
                        + " Needs the role root.")
                        .returns(Plugins.class, this::list));
    }

    private Plugins list(Visit visit) {
        Rights.requireRoot(visit);
        return new Plugins(own.plugins());
    }
}
