package kv.integration.sick;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import kv.harness.ExternalCommand;
import kv.harness.ExternalProgram;

/// An ext4 file system on a loop device of its own, whose power can be cut. Needs root. Used by one
/// thread.
final class LoopDisk implements AutoCloseable {

    private final Path root;
    private final Path image;

    /// Creates the file system, and mounts it at a new folder.
    LoopDisk(Path root) throws IOException {
        this.root = Files.createDirectory(root);
        image = Path.of(root + ".img");
        ExternalCommand.of(ExternalProgram.require("mkfs.ext4", "e2fsprogs"))
                .succeed("-qF", "-N", 2048, "-E", "lazy_itable_init=0", image, "2G");
        mount();
    }

    Path root() {
        return root;
    }

    /// Keeps only what has reached the device. The processes that use it must have ended.
    void cutPower() throws IOException {
        Path copy = Path.of(root + ".cut");
        ExternalCommand.of("cp", "--sparse=always").succeed(image, copy);
        close();
        Files.move(copy, image, StandardCopyOption.REPLACE_EXISTING);
        mount();
    }

    /// The journal is committed only by syncs, so a missing one shows.
    private void mount() throws IOException {
        ExternalCommand.of("mount", "-o", "loop,commit=600,noauto_da_alloc").succeed(image, root);
    }

    @Override
    public void close() throws IOException {
        ExternalCommand.of("umount", "--lazy").succeed(root);
    }
}
