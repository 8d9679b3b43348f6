package kv.server.flags;

import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import kv.member.config.BackupConfig;
import kv.member.config.RefusedStart;
import kv.server.flags.text.BadValue;

/// Reads the flags of the continuous backup.
record BackupFlagReader(FlagValues values) {

    private static final long MIN_DURATION_MS = 500;

    /// @throws RefusedStart if a value is invalid
    Optional<BackupConfig> read() {
        if (values.text("backup-url").isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new BackupConfig(url(),
                Optional.of(values.text("backup-key-file")).filter(name -> !name.isEmpty())
                        .map(Path::of),
                durationMs("backup-max-lag"), durationMs("backup-snapshot-interval"),
                durationMs("backup-retention")));
    }

    private URI url() {
        try {
            return new URI(values.text("backup-url"));
        } catch (URISyntaxException e) {
            throw RefusedStart.because(BadValue.REFUSAL, "--backup-url is no URL: " + e.getReason())
                    .advise("give one such as file:///var/backups/kvd or s3://BUCKET/PATH");
        }
    }

    private long durationMs(String flag) {
        long durationMs = TimeUnit.NANOSECONDS.toMillis(values.durationNs(flag));
        if (durationMs < MIN_DURATION_MS) {
            throw RefusedStart.because(BadValue.REFUSAL, "--" + flag + " must be at least "
                    + MIN_DURATION_MS + "ms (set to " + values.text(flag) + ")");
        }
        return durationMs;
    }
}
