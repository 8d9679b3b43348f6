package kv.tck;

import java.util.Map;
import kv.api.spi.storage.StorageProvider;
import org.junit.jupiter.api.Tag;

/// Checks that the conformance tests accept an engine that needs a setting, keeps small files in a
/// subfolder, and uses gathering writes.
@Tag("slow")
class SegmentEngineTest extends StorageEngineContract {

    private final StorageProvider provider = new SegmentProvider();
    private EngineFault fault = EngineFault.NONE;

    void plant(EngineFault planted) {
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
