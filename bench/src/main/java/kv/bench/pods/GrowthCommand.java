package kv.bench.pods;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import kv.bench.contest.Contest;
import kv.bench.contest.Measure;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// The command `bench growth`, which shows whether a write costs more in a larger store.
@Command(
        name = "growth",
        description = "Sends the load of pods at one rate to a member with little and one with much"
                + " live data, in the order small, large, large, small.",
        mixinStandardHelpOptions = true,
        defaultValueProvider = Contest.OnceOnDisk.class,
        sortOptions = false,
        showDefaultValues = true)
public final class GrowthCommand implements Callable<Integer> {

    private static final int MEASURED_COMPACTIONS = 3;
    /// Number of compaction periods in the warm-up. Only later compactions find the steady-state
    /// amount of garbage.
    private static final int WARM_UP_PERIODS = 2;
    private static final List<Quantity> QUANTITIES = List.of(
            new Quantity(CostMeter.CostPerWrite::cpuMillis,
                    Measure.SMALL_CPU, Measure.GROWN_CPU, Measure.GROWTH_CPU),
            new Quantity(CostMeter.CostPerWrite::readKb,
                    Measure.SMALL_READ, Measure.GROWN_READ, Measure.GROWTH_READ),
            new Quantity(CostMeter.CostPerWrite::diskReadKb,
                    Measure.SMALL_DISK_READ, Measure.GROWN_DISK_READ, Measure.GROWTH_DISK_READ),
            new Quantity(CostMeter.CostPerWrite::writtenKb,
                    Measure.SMALL_WRITTEN, Measure.GROWN_WRITTEN, Measure.GROWTH_WRITTEN),
            new Quantity(CostMeter.CostPerWrite::p99Ms,
                    Measure.SMALL_P99, Measure.GROWN_P99, Measure.GROWTH_P99));

    @Option(names = "--small", description = "GB of pods in the small store.", defaultValue = "1.5")
    private double smallGb;

    @Option(names = "--large", description = "GB of pods in the large store.", defaultValue = "15")
    private double largeGb;

    @Option(names = "--rate", description = "Writes a second.", defaultValue = "500")
    private int rate;

    @Option(names = "--short", description = "Measures each store only once.")
    private boolean once;

    @Mixin
    private CompactionPeriodOption period;

    @Mixin
    private Contest contest;

    @Spec
    private CommandSpec spec;

    private record Quantity(ToDoubleFunction<CostMeter.CostPerWrite> value,
            Measure small, Measure large, Measure growth) {
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        CommandLine command = spec.commandLine();
        return contest.run(command.getOut(), command.getErr(), this::run);
    }

    private void run(Contest.Turn turn) throws IOException, InterruptedException {
        try (var switcher =
                new TestbedSwitcher(turn.directory(), rate, WARM_UP_PERIODS * period.seconds())) {
            CostMeter.CostPerWrite small = measure(turn, switcher, smallGb, Quantity::small);
            compare(turn, small, measure(turn, switcher, largeGb, Quantity::large));
            if (!once) {
                CostMeter.CostPerWrite large = measure(turn, switcher, largeGb, Quantity::large);
                compare(turn, measure(turn, switcher, smallGb, Quantity::small), large);
            }
        }
        Contest.wipe(turn.directory());
    }

    private CostMeter.CostPerWrite measure(Contest.Turn turn, TestbedSwitcher switcher,
            double gigabytes, Function<Quantity, Measure> row)
            throws IOException, InterruptedException {
        int pods = Math.toIntExact(Math.round(gigabytes * 1e9 / ObjectInventory.POD_BYTES));
        turn.progress().accept("  " + gigabytes + " GB in " + pods + " pods");
        PodTestbed testbed = switcher.switchTo(turn,
                new PodTestbed.Size(1, pods, PodSizes.EQUAL, period.seconds()));
        CostMeter.CostPerWrite spent =
                testbed.measure(rate, MEASURED_COMPACTIONS * period.seconds());
        for (Quantity quantity : QUANTITIES) {
            turn.readings().add(row.apply(quantity), quantity.value().applyAsDouble(spent));
        }
        turn.progress().accept(String.format(Locale.ROOT, "  RSS %,.0f MB, disk %,.0f MB",
                testbed.cluster().largestMegabytes(), testbed.cluster().largestDiskMegabytes()));
        return spent;
    }

    private static void compare(Contest.Turn turn, CostMeter.CostPerWrite small,
            CostMeter.CostPerWrite large) {
        for (Quantity quantity : QUANTITIES) {
            double base = quantity.value().applyAsDouble(small);
            if (base > 0) {
                turn.readings().add(
                        quantity.growth(), quantity.value().applyAsDouble(large) / base);
            }
        }
    }
}
