package kv.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Assumptions;

/// A runtime image of kvd, as jlink builds it.
///
/// @param home the root folder of the image
public record LinkedImage(Path home) {

    /// The image of this build.
    public static final LinkedImage BUILT =
            new LinkedImage(Path.of(System.getProperty("kvd.image")));

    private static final String MODULES = "lib/modules";

    /// The image of an earlier release, from `-Dkvd.released=PATH`. The calling test is skipped
    /// without that property, and fails if the path holds a copy of this build.
    public static LinkedImage released() throws IOException {
        String home = System.getProperty("kvd.released", "");
        Assumptions.assumeFalse(home.isEmpty(), "needs -Dkvd.released=PATH");
        LinkedImage released = new LinkedImage(Path.of(home));
        Assertions.assertNotEquals(-1,
                Files.mismatch(released.resolve(MODULES), BUILT.resolve(MODULES)),
                "kvd.released names the image under test, and not an earlier release");
        return released;
    }

    /// A file of the image, such as `bin/kvsh`.
    public Path resolve(String file) {
        return home.resolve(file);
    }

    public ExternalCommand kvd() {
        return ExternalCommand.of(resolve("bin/kvd"));
    }

    public ExternalCommand kvsh() {
        return ExternalCommand.of(resolve("bin/kvsh"));
    }

    /// Copies the image to a new folder, so that a test can install plugins.
    public LinkedImage copyTo(Path folder) throws IOException {
        ExternalCommand.of("cp", "-RL", home, folder).succeed();
        return new LinkedImage(folder);
    }
}
