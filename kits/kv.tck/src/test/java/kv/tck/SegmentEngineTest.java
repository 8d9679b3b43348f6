package kv.tck;

import java.util.Map;
import kv.api.spi.storage.StorageProvider;
import org.junit.jupiter.api.Tag;

/// An engine passes that needs a setting, has small files in a folder, and gathers its writes.
@Tag("slow")
class SegmentEngineTest extends StorageEngineContract {

    private final StorageProvider provider = new SegmentProvider();
    private Fault fault = Fault.NONE;

    void plant(Fault planted) {
        fault = planted;
    }

    @Override
    protected StorageProvider provider() {
        return provider;
    }

    @Override
    protected Map<String, String> engineSettings() {
        return Map.of("fault", fault.name());
    }
}
