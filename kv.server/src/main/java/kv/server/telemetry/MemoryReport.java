package kv.server.telemetry;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import kv.api.spi.metrics.MetricRegistry;
import kv.api.spi.storage.EngineSizes;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageException;
import kv.api.text.SizeText;
import kv.member.log.Log;
import kv.store.memory.MemberMemory;
import kv.store.memory.MemoryPlan;
import kv.store.memory.MemoryShare;
import kv.transport.netty.EventLoops;

/// Shows the memory plan of a member in the log, and its use in metrics. Any thread.
///
/// @param memory the plan and its use
/// @param settings from `--storage-option`, which may replace the engine's shares
public record MemoryReport(MemberMemory memory, Map<String, String> settings) {

    private static final Log LOG = Log.of(MemoryReport.class);

    /// Logs the plan, with a warning if it does not fit into the member's memory.
    public void log() {
        MemoryPlan plan = memory.plan();
        List<Object> fields = new ArrayList<>(List.of("limit", SizeText.binary(plan.totalBytes()),
                "heap", SizeText.binary(plan.heapBytes()), "threads", plan.threadCount()));
        long sum = 0;
        for (MemoryShare share : MemoryShare.values()) {
            fields.addAll(List.of(share.label(), SizeText.binary(plannedBytes(share))));
            sum += plannedBytes(share);
        }
        LOG.info("memory plan", fields.toArray());
        if (sum > plan.totalBytes()) {
            LOG.warn("under load, this member may need more memory than it has",
                    "needed", SizeText.binary(sum), "limit", SizeText.binary(plan.totalBytes()),
                    "next-step", "give it more, or lower -Xmx or the sizes in --storage-option");
        }
    }

    /// Registers the metrics.
    ///
    /// @param engine returns the member's current engine
    public void bind(MetricRegistry registry, Supplier<StorageEngine> engine) {
        registry.gauge("kvd_memory_limit_bytes", "The memory that this member may use.", Map.of(),
                memory.plan()::totalBytes);
        for (MemoryShare share : MemoryShare.values()) {
            Map<String, String> labels = Map.of("share", share.label());
            registry.gauge("kvd_memory_planned_bytes", "The size of a share of the memory plan.",
                    labels, () -> plannedBytes(share));
            registry.gauge("kvd_memory_used_bytes", "The used part of a share of the memory plan.",
                    labels, () -> usedBytes(share, engine.get()));
        }
    }

    private long plannedBytes(MemoryShare share) {
        return switch (share) {
            case ENGINE_CACHE -> settingBytes(EngineSizes.CACHE_SIZE, memory.plannedBytes(share));
            case ENGINE_WRITES ->
                    2 * settingBytes(EngineSizes.WRITE_BUFFER_SIZE, memory.plannedBytes(share) / 2);
            default -> memory.plannedBytes(share);
        };
    }

    private long settingBytes(String name, long standard) {
        return SizeText.parse(settings.getOrDefault(name, "")).orElse(standard);
    }

    /// The used bytes of a share. Java measures the heap, the buffers and its runtime only for the
    /// whole process, not per member.
    private long usedBytes(MemoryShare share, StorageEngine engine) {
        return switch (share) {
            case COLLECTOR -> uncountedHeapBytes();
            case BUFFERS -> EventLoops.bufferBytes();
            case ENGINE_CACHE -> memoryOf(engine).cacheBytes();
            case ENGINE_WRITES -> memoryOf(engine).writeBytes();
            case RUNTIME -> ManagementFactory.getMemoryMXBean().getNonHeapMemoryUsage().getUsed();
            default -> memory.usedBytes(share);
        };
    }

    private long uncountedHeapBytes() {
        long counted = Arrays.stream(MemoryShare.values())
                .filter(MemoryShare::inHeap).mapToLong(memory::usedBytes).sum();
        Runtime runtime = Runtime.getRuntime();
        return Math.max(0, runtime.totalMemory() - runtime.freeMemory() - counted);
    }

    private static StorageEngine.Memory memoryOf(StorageEngine engine) {
        try {
            return engine.memory();
        } catch (IllegalStateException | StorageException closedOrFailed) {
            return new StorageEngine.Memory(0, 0);
        }
    }
}
