package kv.api.spi.console;

import java.util.List;
import java.util.Optional;

/// What only the member that runs the console knows. It may contain keys, so the console shows it
/// only to users who may read everything. Thread-safe.
public interface OwnMember {

    /// A console that knows only what every client knows.
    OwnMember UNKNOWN = new OwnMember() {
        // no records, no plugins
    };

    /// A plugin of the server.
    ///
    /// @param kind what plugins of this kind do, such as `storage engine`
    /// @param name the plugin's name in flags and messages
    /// @param module the module that contains it
    /// @param origin where it was found: a file, or empty if it is part of the image
    /// @param unused the reason why it is not used; empty if it is
    record Plugin(String kind, String name, String module, String origin, String unused) {
    }

    /// The newest records of the log, the oldest first. Each is a JSON object as written by
    /// `--log-format=json`.
    default List<String> log() {
        return List.of();
    }

    /// The minimum level of the log; empty if it is not known.
    default Optional<System.Logger.Level> logLevel() {
        return Optional.empty();
    }

    /// Changes the minimum level of the log until the next start.
    ///
    /// @throws UnsupportedOperationException if this is not possible
    default void logLevel(System.Logger.Level level) {
        throw new UnsupportedOperationException("the log level cannot be changed here");
    }

    /// All plugins of the server.
    default List<Plugin> plugins() {
        return List.of();
    }
}
