package kv.races.fray;

import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.pastalab.fray.core.TestRunner;
import org.pastalab.fray.core.command.Configuration;
import org.pastalab.fray.core.command.ExecutionInfo;
import org.pastalab.fray.core.command.MethodExecutor;
import org.pastalab.fray.core.command.NetworkDelegateType;
import org.pastalab.fray.core.command.SystemTimeDelegateType;
import org.pastalab.fray.core.observers.TimelineCoverageType;
import org.pastalab.fray.core.randomness.ControlledRandom;
import org.pastalab.fray.core.randomness.RandomnessProvider;
import org.pastalab.fray.core.scheduler.POSScheduler;

/// The program that runs the schedules of one [Scenario] in a [FrayRuntime], until a schedule
/// fails. The same seed gives the same schedules.
public final class Explorer {

    /// The exit status if a schedule has failed. A fault of Fray or of this program gives 1.
    public static final int FAILED_SCHEDULE = 3;

    private static final Path REPORTS = Path.of("reports");

    private Explorer() {
    }

    /// @param arguments the scenario's class, the seed, and a factor for the number of schedules
    public static void main(String[] arguments) throws ReflectiveOperationException {
        Class<? extends Runnable> scenario = Class.forName(arguments[0]).asSubclass(Runnable.class);
        var random = new Random(Long.parseLong(arguments[1]));
        seedThreadLocalRandom(random.nextLong());
        Logger.getLogger("").setLevel(Level.WARNING);
        Configuration fray = configure(scenario, random, Integer.parseInt(arguments[2]));
        System.setOut(new PrintStream(OutputStream.nullOutputStream())); // Fray's progress screen

        Throwable failure = new TestRunner(fray).run();

        if (failure == null) {
            System.err.printf("%d schedules pass in %d s%n",
                    fray.getCurrentIteration(), fray.elapsedTime() / 1000);
        } else {
            System.err.printf("schedule %d fails with %s%n", fray.getCurrentIteration() + 1,
                    failure.toString().replace('\n', ' '));
        }
        // Fray's agent removes calls of System.exit.
        Runtime.getRuntime().halt(failure == null ? 0 : FAILED_SCHEDULE);
    }

    /// A skip list takes its shape, and so its number of steps, from a generator that the JDK seeds
    /// with the time.
    private static void seedThreadLocalRandom(long seed) throws ReflectiveOperationException {
        Field seeder = ThreadLocalRandom.class.getDeclaredField("seeder");
        seeder.setAccessible(true);
        ((AtomicLong) seeder.get(null)).set(seed);
    }

    private static Configuration configure(
            Class<? extends Runnable> scenario, Random random, int factor) {
        Scenario settings = scenario.getAnnotation(Scenario.class);
        RandomnessProvider choices = () -> new ControlledRandom(
                new ArrayList<>(), new ArrayList<>(), new Random(random.nextLong()));
        var execution = new ExecutionInfo(
                new MethodExecutor(scenario.getName(), "run", List.of(), List.of(), Map.of()),
                /* ignoreUnhandledExceptions= */ false, settings.switchesAtArrays(),
                /* maxScheduledStep= */ -1);
        return new Configuration(execution, REPORTS, factor * settings.schedules(),
                /* timeout= */ Integer.MAX_VALUE,
                new POSScheduler(choices.getRandomness()), choices,
                /* fullSchedule= */ false, /* exploreMode= */ false,
                /* noExitWhenBugFound= */ true, /* isReplay= */ false,
                /* noFray= */ false, /* dummyRun= */ false,
                NetworkDelegateType.NONE, SystemTimeDelegateType.NONE, /* virtualTimeDelta= */ 1,
                /* ignoreTimedBlock= */ true, /* sleepAsYield= */ false,
                /* resetClassLoader= */ false, /* redirectStdout= */ false,
                /* abortThreadExecutionAfterMainExit= */ false,
                /* resolveRacingOperationStackTraceHash= */ false, TimelineCoverageType.NONE);
    }
}
