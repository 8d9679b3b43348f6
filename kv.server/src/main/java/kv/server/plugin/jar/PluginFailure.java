package kv.server.plugin.jar;

import java.util.Optional;
import java.util.stream.Stream;

/// Says which plugin has thrown an exception. It is added to that exception as a suppressed one, so
/// callers still catch the types that the plugin's interface declares.
public final class PluginFailure extends Exception {

    private static final long serialVersionUID = 1L;

    private final boolean installed;

    PluginFailure(String plugin, boolean installed) {
        super(plugin, null, false, false);
        this.installed = installed;
    }

    /// Finds the plugin that has thrown an exception or its cause. Its message names the plugin.
    public static Optional<PluginFailure> findIn(Throwable failure) {
        return Stream.of(failure, failure.getCause()).filter(thrown -> thrown != null)
                .flatMap(thrown -> Stream.of(thrown.getSuppressed()))
                .filter(PluginFailure.class::isInstance).map(PluginFailure.class::cast).findFirst();
    }

    /// Whether the plugin is from the plugin directory.
    public boolean installed() {
        return installed;
    }
}
