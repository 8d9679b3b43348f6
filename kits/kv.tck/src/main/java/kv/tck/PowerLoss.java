package kv.tck;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import kv.tck.Recording.Content;
import kv.tck.Recording.Name;
import kv.tck.Recording.Step;

/// A possible state of the disk after a power failure at some step of a recording. Synced data is
/// present. Of the data written since the last sync, each sector may be present or missing. Of the
/// names changed since the last sync of their folder, the first ones are changed and the rest are
/// not.
///
/// @param recording the recorded file operations
/// @param steps number of steps completed before the power failure
/// @param lostNames percentage of the changes of names that are lost unless they are synced
/// @param lostSectors the same for sectors
/// @param random chooses the lost sectors
record PowerLoss(Recording recording, int steps, int lostNames, int lostSectors, Random random) {

    private static final int SECTOR_BYTES = 512;

    /// The two failures that find the most, and `more` at random steps. The first one loses all
    /// that is not synced, just after the process has reported a sync. The second one comes just
    /// before the last sync of a file, and tears what was written to it.
    static List<PowerLoss> of(Recording recording, int more, Random random) {
        int reported = last(recording, step -> step instanceof Recording.Said said
                && said.line().startsWith(CrashingWriter.SYNCED));
        int syncing = last(recording,
                step -> step instanceof Recording.Sync sync && !sync.file().isFolder());
        List<PowerLoss> losses = new ArrayList<>(List.of(
                new PowerLoss(recording, reported + 1, 100, 100, random),
                new PowerLoss(recording, Math.max(0, syncing), 0, 50, random)));
        for (int i = 0; i < more; i++) {
            losses.add(new PowerLoss(recording, 1 + random.nextInt(recording.steps().size()),
                    random.nextInt(101), List.of(0, 20, 50, 100).get(random.nextInt(4)), random));
        }
        return losses;
    }

    private static int last(Recording recording, Predicate<Step> wanted) {
        return IntStream.range(0, recording.steps().size())
                .filter(i -> wanted.test(recording.steps().get(i))).max().orElse(-1);
    }

    /// The lines that the process had printed before the power failure.
    List<String> said() {
        return past().stream().filter(Recording.Said.class::isInstance)
                .map(step -> ((Recording.Said) step).line()).toList();
    }

    /// Creates the remaining files in an empty directory.
    void into(Path directory) throws IOException {
        create(recording.root(), directory, names());
    }

    private void create(Content content, Path path, Map<Content, Map<String, Content>> names)
            throws IOException {
        if (content.isFolder()) {
            Files.createDirectories(path);
            for (Map.Entry<String, Content> entry :
                    names.getOrDefault(content, Map.of()).entrySet()) {
                create(entry.getValue(), path.resolve(entry.getKey()), names);
            }
            return;
        }
        try (FileChannel channel = FileChannel.open(path,
                StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            fill(channel, content, durable().getOrDefault(content, 0), lostSectors);
        }
    }

    private List<Step> past() {
        return recording.steps().subList(0, steps);
    }

    /// For each folder, the names that remain in it.
    private Map<Content, Map<String, Content>> names() {
        Map<Content, Integer> durable = durable();
        List<Integer> unsynced = IntStream.range(0, steps)
                .filter(i -> past().get(i) instanceof Name name
                        && i >= durable.getOrDefault(name.folder(), 0))
                .boxed().toList();
        Set<Integer> lost = Set.copyOf(unsynced.subList(
                Math.round(unsynced.size() * (100 - lostNames) / 100f), unsynced.size()));
        Map<Content, Map<String, Content>> names = new HashMap<>();
        for (int i = 0; i < steps; i++) {
            if (past().get(i) instanceof Name name && !lost.contains(i)) {
                names.computeIfAbsent(name.folder(), absent -> new TreeMap<>())
                        .compute(name.name(), (key, content) -> name.file());
            }
        }
        return names;
    }

    /// For each file and folder, the step before which its changes are durable.
    private Map<Content, Integer> durable() {
        Map<Content, Integer> durable = new HashMap<>();
        for (Step step : past()) {
            if (step instanceof Recording.Sync sync) {
                durable.merge(sync.file(), sync.began(), Math::max);
            }
        }
        return durable;
    }

    private void fill(FileChannel channel, Content file, int durable, int lossPercent)
            throws IOException {
        for (int i = 0; i < steps; i++) {
            Step step = recording.steps().get(i);
            if (step instanceof Recording.Resize resize && resize.file() == file) {
                resize(channel, resize.size());
            } else if (step instanceof Recording.Write write && write.file() == file) {
                write(channel, write, i < durable ? 0 : lossPercent);
            }
        }
    }

    private static void resize(FileChannel channel, long size) throws IOException {
        if (channel.size() > size) {
            channel.truncate(size);
        } else if (channel.size() < size) {
            channel.write(ByteBuffer.allocate(1), size - 1);
        }
    }

    private void write(FileChannel channel, Recording.Write write, int lossPercent)
            throws IOException {
        int done = 0;
        while (done < write.bytes().length) {
            long at = write.offset() + done;
            int length = (int) Math.min(
                    SECTOR_BYTES - at % SECTOR_BYTES, write.bytes().length - done);
            if (random.nextInt(100) >= lossPercent) {
                channel.write(ByteBuffer.wrap(write.bytes(), done, length), at);
            }
            done += length;
        }
    }
}
