package kv.server;

import com.google.gson.Gson;
import com.google.protobuf.ByteString;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;
import java.util.Set;
import kv.api.spi.plugin.PluginContext;
import kv.api.spi.plugin.Setting;
import kv.api.spi.storage.Capability;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageException;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.StorageProvider;

/// Storage plugins that fail to open, and report their class loaders or settings in the exception.
public final class TestEngines {

    private TestEngines() {
    }

    /// A plugin with the name of an included engine. It uses none of etcd's messages.
    public static class Heap implements StorageProvider {

        @Override
        public String name() {
            return "heap";
        }

        @Override
        public Set<Capability> capabilities() {
            return Set.of();
        }

        @Override
        public StorageEngine open(Path directory, StorageOptions options) {
            throw new StorageException(report(), null);
        }

        String report() {
            ClassLoader own = getClass().getClassLoader();
            return "gson " + (new Gson().getClass().getClassLoader() == own)
                    + ", protobuf " + (ByteString.EMPTY.getClass().getClassLoader() == own)
                    + ", services " + ServiceLoader.load(StorageProvider.class).stream()
                            .filter(found -> found.type().getClassLoader() == own).count();
        }
    }

    /// A storage plugin with a required setting.
    public static final class Vault extends Heap {

        private static final Setting<String> KEY = Setting.text("key", "the key");
        private static final Setting<Long> ROUNDS =
                Setting.number("rounds", "how many", 1, 9).orElse("3");

        private PluginContext context;

        @Override
        public String name() {
            return "vault";
        }

        @Override
        public List<Setting<?>> settings() {
            return List.of(KEY, ROUNDS);
        }

        @Override
        public void initialize(PluginContext given) {
            context = given;
        }

        @Override
        String report() {
            return context.setting(KEY) + " " + context.setting(ROUNDS);
        }
    }

    /// A storage plugin that throws an unexpected exception when it is opened.
    public static final class Faulty extends Heap {

        @Override
        String report() {
            return List.<String>of().getFirst();
        }
    }
}
