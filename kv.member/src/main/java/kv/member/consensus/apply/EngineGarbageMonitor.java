package kv.member.consensus.apply;

import java.util.Map;
import kv.api.spi.metrics.MetricRegistry;
import kv.api.spi.storage.StorageEngine.Garbage;
import kv.api.text.SizeText;
import kv.member.log.Log;

/// Warns the operator when the storage engine has too little free disk space to reclaim deleted
/// data. Measurements come from `kvd-engine`; any thread may read the result.
final class EngineGarbageMonitor {

    /// The number of consecutive measurements with enough free space that ends a shortage. One is
    /// not enough, because free space comes and goes with each file.
    static final int MEASUREMENTS_TO_CLEAR = 60;

    private static final Log LOG = Log.of(EngineGarbageMonitor.class);

    private volatile Garbage garbage = Garbage.NONE;
    private int measurementsLeft;

    EngineGarbageMonitor(MetricRegistry metrics) {
        metrics.gauge("kvd_storage_garbage_bytes", "Deleted data that still takes disk space.",
                Map.of(), () -> garbage.bytes());
        metrics.gauge("kvd_storage_missing_bytes", "The free disk space that the storage engine"
                + " lacks for freeing deleted data as usual.", Map.of(),
                () -> garbage.missingBytes());
    }

    Garbage garbage() {
        return garbage;
    }

    void onMeasurement(Garbage now) {
        long missingBytes = now.missingBytes();
        if (missingBytes > 0) {
            if (measurementsLeft == 0) {
                LOG.warn("the storage engine lacks room to free deleted data, so the disk may fill"
                        + " up; enlarge the disk, or remove other files from it",
                        "missing", SizeText.of(missingBytes), "garbage", SizeText.of(now.bytes()));
            }
            measurementsLeft = MEASUREMENTS_TO_CLEAR;
        } else if (measurementsLeft > 0 && --measurementsLeft == 0) {
            LOG.info("the storage engine has room to free deleted data again");
        } else {
            missingBytes = garbage.missingBytes();
        }
        garbage = new Garbage(now.bytes(), missingBytes);
    }
}
