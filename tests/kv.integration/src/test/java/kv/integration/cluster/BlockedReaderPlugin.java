package kv.integration.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kv.api.spi.audit.AuditProvider;
import kv.api.spi.audit.AuditSink;
import kv.api.spi.plugin.PluginContext;
import kv.api.spi.plugin.Setting;

/// A plugin whose tasks block while reading a file, for [BlockedFilesIT]. The tasks occupy all
/// spare carrier threads, which would otherwise hide a virtual thread of kvd that blocks on a file.
public final class BlockedReaderPlugin implements AuditProvider {

    private static final int SPARE_CARRIERS = 4;
    private static final Setting<Path> FILE = Setting.of("file", "what to read", Path::of);

    /// Called by the server.
    public BlockedReaderPlugin() {
        // nothing to set up
    }

    @Override
    public String name() {
        return "reader";
    }

    @Override
    public List<Setting<?>> settings() {
        return List.of(FILE);
    }

    @Override
    public AuditSink create(PluginContext context) {
        for (int i = 0; i < SPARE_CARRIERS; i++) {
            context.executor().execute(() -> read(context.setting(FILE)));
        }
        return _ -> { };
    }

    private static void read(Path file) {
        try {
            Files.readAllBytes(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
