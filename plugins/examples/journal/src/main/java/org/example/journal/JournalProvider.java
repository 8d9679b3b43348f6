package org.example.journal;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import kv.api.spi.storage.Capability;
import kv.api.spi.storage.EngineSizes;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageException;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.StorageProvider;

/// The engine `journal`: rows in memory, and a file of their changes. The server finds this class
/// in `META-INF/services`.
///
/// The setting `growth` says how many times larger than the rows the file may get.
public final class JournalProvider implements StorageProvider {

    @Override
    public String name() {
        return "journal";
    }

    @Override
    public Set<Capability> capabilities() {
        return Set.of(Capability.DURABLE, Capability.PREFIX_WITHOUT_SYNC, Capability.EXACT_SIZES);
    }

    @Override
    public StorageEngine open(Path directory, StorageOptions given) {
        // Takes the settings cache-size and write-buffer-size, which every engine should accept.
        StorageOptions options = EngineSizes.apply(given);
        Map<String, String> others = new HashMap<>(options.settings());
        others.remove("growth");
        String growth = options.settings().getOrDefault("growth", "2");
        if (!others.isEmpty() || !growth.matches("[1-9]")) {
            throw new StorageException(
                    "journal only has the setting growth, from 1 to 9: " + options.settings(),
                    null);
        }
        try {
            return JournalEngine.open(directory, Integer.parseInt(growth));
        } catch (IOException e) {
            throw new StorageException("cannot open " + directory + ": " + e.getMessage(), e);
        }
    }
}
