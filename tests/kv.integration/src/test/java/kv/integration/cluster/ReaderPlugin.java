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

/// A plugin with a task that reads a file, for [BlockedFilesIT].
public final class ReaderPlugin implements AuditProvider {

    private static final Setting<Path> FILE = Setting.of("file", "what to read", Path::of);

    /// Called by the server.
    public ReaderPlugin() {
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
        context.executor().execute(() -> {
            try {
                Files.readAllBytes(context.setting(FILE));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        return _ -> { };
    }
}
