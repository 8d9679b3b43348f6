package kv.member.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class OutputQueueTest {

    private final ByteArrayOutputStream written = new ByteArrayOutputStream();
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private final OutputQueue<LogLine> queue =
            new OutputQueue<>(new LogOutput("test", written, new JsonForm()), tasks::add);

    private void log(String level, String text) {
        new LogLine(level, (text + "\n").getBytes(StandardCharsets.UTF_8)).offerTo(queue);
    }

    private List<String> drain() {
        tasks.remove().run();
        return written.toString(StandardCharsets.UTF_8).lines().toList();
    }

    @Test
    void aFloodIsCountedAndLeavesRoomForTheReasonOfAnExit() {
        for (int i = 0; i < 1_000; i++) {
            log("warn", "x".repeat(1_000));
        }
        log("fatal", "the reason ".repeat(1_000));
        List<String> lines = drain();
        assertTrue(written.size() <= OutputQueue.MAX_BYTES);
        assertTrue(lines.getFirst().endsWith("\"records\":" + queue.lostCount() + "}"));
        assertEquals(1 + 1_000 - queue.lostCount() + 1, lines.size());
        assertTrue(lines.getLast().startsWith("the reason"));
    }

    @Test
    void aLineThatIsLargerThanTheQueueIsWrittenAlone() {
        log("info", "x".repeat(2 * OutputQueue.MAX_BYTES));
        assertEquals(1, drain().size());
        assertEquals(0, queue.lostCount());
    }

    @Test
    void aLackOfThreadsLosesOnlyTheRecordsOfThatMoment() {
        var threads = new ArrayDeque<Executor>(List.of(runnable -> {
            throw new InternalError("unable to create native thread");
        }, Runnable::run));
        requireOneLoss(new OutputQueue<>(new LogOutput("test", written, new JsonForm()),
                task -> threads.remove().execute(task)));
    }

    @Test
    void anOutputThatThrowsAnErrorGetsTheNextRecords() {
        var first = new AtomicBoolean(true);
        var stream = new FilterOutputStream(written) {
            @Override
            public void write(byte[] line) throws IOException {
                if (first.getAndSet(false)) {
                    throw new StackOverflowError();
                }
                out.write(line);
            }
        };
        requireOneLoss(
                new OutputQueue<>(new LogOutput("test", stream, new JsonForm()), Runnable::run));
    }

    private void requireOneLoss(OutputQueue<LogLine> failingOnce) {
        for (String text : List.of("first", "second")) {
            new LogLine("info", text.getBytes(StandardCharsets.UTF_8)).offerTo(failingOnce);
        }
        assertEquals(1, failingOnce.lostCount());
        assertTrue(written.toString(StandardCharsets.UTF_8).endsWith("\"records\":1}\nsecond"));
    }

    @Test
    void aStopDoesNotWaitForAnOutputThatCannotClose() {
        var closing = new CompletableFuture<Void>();
        var released = new CompletableFuture<Void>();
        new OutputQueue<>(new OutputQueue.Output<String>() {
            @Override
            public void write(List<String> records) {
                // gets none
            }

            @Override
            public String lossNote(long records) {
                return "lost";
            }

            @Override
            public void onFailure(Throwable failure) {
                closing.completeExceptionally(failure);
            }

            @Override
            public void close() {
                closing.complete(null);
                released.join();
            }
        }, Thread.ofPlatform().daemon()::start).close();
        closing.join();
        assertTrue(released.complete(null));
    }
}
