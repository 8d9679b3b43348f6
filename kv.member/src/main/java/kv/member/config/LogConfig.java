package kv.member.config;

import java.util.List;
import java.util.Optional;

/// Settings of the log.
///
/// @param level minimum level
/// @param format output format; by default console format on a terminal, else JSON
/// @param outputs `stderr`, `stdout` or paths of files; at least one
/// @param rotation settings of log rotation; empty if it is off
public record LogConfig(System.Logger.Level level, Optional<Format> format, List<String> outputs,
        Optional<LogRotation> rotation) {

    /// Creates the settings of a log without rotation.
    public LogConfig(System.Logger.Level level, Optional<Format> format, List<String> outputs) {
        this(level, format, outputs, Optional.empty());
    }

    /// The output formats of the log.
    public enum Format {
        /// zap's JSON format, one object per line.
        JSON,
        /// zap's console format: tab-separated, with the fields as JSON at the end.
        CONSOLE
    }
}
