package kv.member.config;

/// Settings of log rotation.
///
/// @param maxBytes maximum size of a log file
/// @param maxAgeDays age at which old files are deleted; 0 for no limit
/// @param maxBackups number of old files to keep; 0 for all
/// @param localTime whether names of old files contain the local time instead of UTC
/// @param compress whether to compress old files with gzip
public record LogRotation(
        long maxBytes, int maxAgeDays, int maxBackups, boolean localTime, boolean compress) {
}
