package kv.harness;

import java.io.IOException;
import java.nio.file.Path;

/// A linked image of kvd.
///
/// @param home its folder
public record Image(Path home) {

    /// The image of this build.
    public static final Image BUILT = new Image(Path.of(System.getProperty("kvd.image")));

    /// A file of the image, such as `bin/kvsh`.
    public Path resolve(String file) {
        return home.resolve(file);
    }

    public Command kvd() {
        return Command.of(resolve("bin/kvd"));
    }

    public Command kvsh() {
        return Command.of(resolve("bin/kvsh"));
    }

    /// Copies the image to a new folder, so that a test can install plugins.
    public Image copyTo(Path folder) throws IOException {
        Command.of("cp", "-RL", home, folder).succeed();
        return new Image(folder);
    }
}
