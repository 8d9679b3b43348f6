package kv.integration.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import kv.harness.Await;
import kv.integration.access.AccessModel.Reader;

/// Collects the responses of one call, and judges them by the [AccessModel]. Any thread.
final class JudgedCall implements Consumer<String> {

    /// The value of a write, as it is or in base64.
    private static final Pattern VALUE = Pattern.compile("change\\d{6}|Y2hhbmdl[\\w+/]{8}");
    private static final long WAIT_NS = TimeUnit.SECONDS.toNanos(30L * Await.TIMEOUT_FACTOR);

    private final AccessModel model;
    private final Reader reader;
    private final Kind kind;
    private final String entrance;
    private final int firstStep;
    private final int firstWrite;
    private final List<Integer> received = new ArrayList<>();
    private final List<Integer> leaked = new ArrayList<>();
    private String lastText = "";
    private boolean ended;
    private Runnable cancel = () -> { };

    enum Kind { WATCH, OBSERVE, CONSOLE_WATCH, V2_STREAM, V2_POLL, LOCK, READ }

    /// @param firstWrite the step of the first write that the call asks for
    JudgedCall(AccessModel model, Reader reader, Kind kind, String entrance, int firstWrite) {
        this.model = model;
        this.reader = reader;
        this.kind = kind;
        this.entrance = entrance;
        this.firstWrite = firstWrite;
        firstStep = model.lastStep();
    }

    /// The value that a step writes.
    static String value(int step) {
        return "change%06d".formatted(step);
    }

    Reader reader() {
        return reader;
    }

    Kind kind() {
        return kind;
    }

    synchronized JudgedCall cancelledBy(Runnable action) {
        cancel = action;
        return this;
    }

    void cancel() {
        cancel.run();
    }

    @Override
    public synchronized void accept(String text) {
        if (ended) {
            return;
        }
        // The v2 API adds the previous value to each event.
        String news = text.split("prevNode", 2)[0];
        VALUE.matcher(news).results().map(found -> step(found.group())).forEach(step -> {
            received.add(step);
            if (!model.mayHaveRead(reader, firstStep, step)) {
                leaked.add(step);
            }
        });
        ended = text.contains(WatchReader.END) || text.contains("\"canceled\":true");
        lastText = ended ? lastText + text : text;
        notifyAll();
    }

    private static int step(String value) {
        String plain = value.startsWith("change")
                ? value : new String(Base64.getDecoder().decode(value), UTF_8);
        return Integer.parseInt(plain.substring("change".length()));
    }

    synchronized boolean hasEnded() {
        return ended;
    }

    synchronized String awaitEnd() throws InterruptedException {
        await("the end", () -> ended);
        return lastText;
    }

    /// Waits for what the model demands after the last step, and fails if the call differs.
    ///
    /// @return the number of writes that the call has received
    synchronized int judge() throws InterruptedException {
        boolean undisturbed = model.isUndisturbed(reader, firstStep);
        boolean allowed = model.now().allows(reader);
        if (kind == Kind.LOCK) {
            boolean granted = awaitEnd().contains("\"key\"");
            assertTrue(granted ? allowed : !undisturbed, () -> "wrong outcome: " + this);
            return 0;
        }
        List<Integer> writes = model.writes(reader.topic(), firstWrite);
        boolean single = kind == Kind.V2_POLL || kind == Kind.READ;
        await(allowed ? "the writes " + writes : "the end",
                () -> ended || !leaked.isEmpty() || !single && allowed && received.equals(writes));
        assertEquals(List.of(), leaked, () -> "written without the right: " + this);
        if (kind != Kind.READ) {
            assertEquals(writes.subList(0, Math.min(received.size(), writes.size())), received,
                    () -> "a gap: " + this);
            assertTrue(!undisturbed || (single ? received.size() == 1 : !ended),
                    () -> "ended without a reason: " + this);
        }
        return received.size();
    }

    /// Waits until the member serves the call, or has refused it. Only a poll has no first write.
    synchronized void awaitFirstResponse() throws InterruptedException {
        await("a response", () -> ended || !received.isEmpty()
                || kind == Kind.V2_POLL && !lastText.isEmpty());
    }

    private void await(String what, BooleanSupplier condition) throws InterruptedException {
        long deadlineNs = System.nanoTime() + WAIT_NS;
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > deadlineNs) {
                fail("waited in vain for " + what + ": " + this);
            }
            TimeUnit.NANOSECONDS.timedWait(this, deadlineNs - System.nanoTime());
        }
    }

    @Override
    public synchronized String toString() {
        return "%s at %s by %s since step %d has %s, and last %s".formatted(
                kind, entrance, reader, firstStep, received, lastText);
    }
}
