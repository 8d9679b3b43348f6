package kv.store.file;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// The open files of a process, as Linux shows them. Elsewhere, none are found.
///
/// @param process the directory of the process in `/proc`
record Descriptors(Path process) {

    static final Descriptors OWN = of("self");

    static Descriptors of(String pid) {
        return new Descriptors(Path.of("/proc", pid));
    }

    /// The paths of all descriptors of a file.
    List<Path> leadingTo(Object fileKey) {
        Path all = process.resolve("fd");
        return Stream.ofNullable(all.toFile().list()).flatMap(Stream::of).map(all::resolve)
                .filter(descriptor -> leadsTo(descriptor, fileKey)).toList();
    }

    private static boolean leadsTo(Path descriptor, Object fileKey) {
        try {
            return fileKey != null && fileKey.equals(DiskFiles.fileKey(descriptor));
        } catch (IOException closedMeanwhile) {
            return false;
        }
    }

    /// The path of a channel's descriptor, whose number Java does not tell. If the file is open
    /// more than once, the channel is recognised by a random position.
    Optional<Path> find(FileChannel channel, Object fileKey) throws IOException {
        List<Path> candidates = leadingTo(fileKey);
        if (candidates.size() < 2) {
            return candidates.stream().findFirst();
        }
        int position = new SplittableRandom().nextInt(1, Integer.MAX_VALUE);
        channel.position(position);
        return candidates.stream().filter(descriptor -> isAt(descriptor, position)).findFirst();
    }

    private boolean isAt(Path descriptor, int position) {
        try {
            return Files.readAllLines(process.resolve("fdinfo").resolve(descriptor.getFileName()))
                    .contains("pos:\t" + position);
        } catch (IOException closedMeanwhile) {
            return false;
        }
    }
}
