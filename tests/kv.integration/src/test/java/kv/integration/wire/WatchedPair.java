package kv.integration.wire;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.harness.RpcClient;

/// Creates the same watchers on two servers and compares their events. Used by one thread.
public final class WatchedPair {

    private static final int STREAMS = 3;
    /// Time without events in milliseconds after which none are expected any more. etcd processes
    /// watchers that start in the past ten times a second.
    private static final long PAST_QUIET_MS = 130;
    private static final long QUIET_MS = 20;
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(10);

    private final SplittableRandom random;
    private final BlockingQueue<WatchRecorder> news = new LinkedBlockingQueue<>();
    private final List<Stream> streams = new ArrayList<>();

    /// A watch stream on each of the two servers, with the same requests.
    private record Stream(WatchRecorder theirs, WatchRecorder ours, RandomWatches watches,
            List<WatchRequest> asked) {

        Optional<String> difference() {
            Map<String, List<String>> expected = theirs.told();
            Map<String, List<String>> got = ours.told();
            TreeSet<String> subjects = new TreeSet<>(expected.keySet());
            subjects.addAll(got.keySet());
            return subjects.stream()
                    .filter(subject -> !expected.getOrDefault(subject, List.of())
                            .equals(got.getOrDefault(subject, List.of())))
                    .findFirst()
                    .map(subject -> difference(subject,
                            expected.getOrDefault(subject, List.of()),
                            got.getOrDefault(subject, List.of())));
        }

        private String difference(String subject, List<String> expected, List<String> got) {
            int at = 0;
            while (at < expected.size() && at < got.size()
                    && expected.get(at).equals(got.get(at))) {
                at++;
            }
            return subject + ", answer " + at + ": etcd " + expected.subList(at, expected.size())
                    + ", got " + got.subList(at, got.size()) + "\nasked: " + asked;
        }
    }

    /// Opens a number of streams on both servers.
    ///
    /// @param old whether `theirs` is etcd 3.4
    public WatchedPair(SplittableRandom random, boolean old, RpcClient theirs, RpcClient ours) {
        this.random = random;
        for (int i = 0; i < STREAMS; i++) {
            streams.add(new Stream(new WatchRecorder(theirs, news), new WatchRecorder(ours, news),
                    new RandomWatches(random, old), new ArrayList<>()));
        }
    }

    /// Sends the next request to both servers, after all earlier responses have arrived.
    ///
    /// @param revision newest revision of the store
    /// @return the difference between the responses, if there is one
    public Optional<String> ask(long revision) {
        Optional<String> before = settle(QUIET_MS);
        if (before.isPresent()) {
            return before;
        }
        Stream stream = streams.get(random.nextInt(STREAMS));
        WatchRequest request = stream.watches().next(revision);
        stream.asked().add(request);
        stream.theirs().send(request);
        stream.ours().send(request);
        return settle(request.hasCreateRequest()
                && request.getCreateRequest().getStartRevision() > 0 ? PAST_QUIET_MS : QUIET_MS);
    }

    /// Waits until both servers have sent the same, and nothing more arrives.
    ///
    /// @return the remaining difference, if there is one
    public Optional<String> settle() {
        return settle(QUIET_MS);
    }

    private Optional<String> settle(long quietMs) {
        long giveUpNs = System.nanoTime() + PATIENCE_NS;
        Optional<String> difference;
        do {
            awaitQuiet(quietMs);
            difference = streams.stream().flatMap(stream -> stream.difference().stream())
                    .findFirst();
        } while (difference.isPresent() && System.nanoTime() < giveUpNs);
        return difference;
    }

    private void awaitQuiet(long quietMs) {
        try {
            while (news.poll(quietMs, TimeUnit.MILLISECONDS) != null) {
                news.clear();
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /// Number of recorded lines on each server.
    public int size() {
        return streams.stream().flatMap(stream -> stream.ours().told().values().stream())
                .mapToInt(List::size).sum();
    }

    /// Half-closes the streams.
    public void end() {
        streams.forEach(stream -> {
            stream.theirs().end();
            stream.ours().end();
        });
    }
}
