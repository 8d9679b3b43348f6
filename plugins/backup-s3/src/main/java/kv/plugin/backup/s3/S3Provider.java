package kv.plugin.backup.s3;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import kv.api.spi.backup.BackupProvider;
import kv.api.spi.backup.BackupTarget;
import kv.api.spi.plugin.PluginContext;
import kv.api.spi.plugin.Setting;

/// The backup plugin for `s3://BUCKET/PATH`. It uses no class of the SDK, because every list of
/// plugins loads it.
public final class S3Provider implements BackupProvider {

    private static final Setting<Duration> TIMEOUT =
            Setting.duration("timeout",
                    "for one request, usually of up to 8 MiB, with its retries").orElse("1m");
    private static final Setting<Optional<Path>> CA_FILE =
            Setting.of("ca-file", "CAs to trust in place of the system's", Path::of).optional();

    private Duration timeout;
    private Optional<Path> caFile;

    @Override
    public String name() {
        return "s3";
    }

    @Override
    public List<Setting<?>> settings() {
        return List.of(TIMEOUT, CA_FILE);
    }

    @Override
    public void initialize(PluginContext context) {
        timeout = context.setting(TIMEOUT);
        caFile = context.setting(CA_FILE);
    }

    @Override
    public BackupTarget open(URI url) {
        if (timeout.isZero()) {
            throw new IllegalArgumentException("s3.timeout must be above 0");
        }
        return new S3Target(new S3Bucket(S3Url.parse(url), timeout, caFile));
    }
}
