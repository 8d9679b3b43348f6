package kv.plugin.storage.rocksdb;

import kv.api.spi.storage.StorageException;

/// Runs the turns of [SpaceReclaimer] on a thread that exists only while there is work. Any thread.
final class ReclaimerThread {

    private static final long RETRY_DELAY_MS = 500;

    private final Turn turn;
    private boolean running;
    private boolean woken;
    private boolean stopped;

    /// When the next turn is due, unless [#wake()] comes first.
    enum NextTurn { NOW, LATER, REST }

    /// One iteration of the thread's loop, with a bounded amount of work.
    interface Turn {

        /// @param woken whether [#wake()] was called since the last turn
        NextTurn run(boolean woken);
    }

    ReclaimerThread(Turn turn) {
        this.turn = turn;
    }

    synchronized void wake() {
        woken = true;
        notifyAll();
        if (!running && !stopped) {
            Thread.ofPlatform().name("kvd-rocksdb-clean").daemon().start(this::run);
            running = true;
        }
    }

    synchronized void stop() {
        stopped = true;
        notifyAll();
    }

    private void run() {
        try {
            NextTurn next = NextTurn.NOW;
            while (awaitNextTurn(next)) {
                next = turn.run(takeWoken());
            }
        } catch (StorageException | IllegalStateException | InterruptedException e) {
            stop(); // the engine has failed or is closed, which its next call reports
        }
    }

    private synchronized boolean awaitNextTurn(NextTurn next) throws InterruptedException {
        if (next == NextTurn.LATER && !woken && !stopped) {
            wait(RETRY_DELAY_MS);
        }
        running = !stopped && (woken || next != NextTurn.REST);
        return running;
    }

    private synchronized boolean takeWoken() {
        boolean was = woken;
        woken = false;
        return was;
    }
}
