package kv.integration.deploy;

import com.google.gson.Gson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The settings with which a container is started. They begin as those of a Dockerfile stage, and a
/// manifest overrides them.
///
/// @param workingDirectory the working directory in the container
/// @param volumes the host directories to mount, by their paths in the container
record ContainerSpec(String user, String workingDirectory, Map<String, String> environment,
        List<String> command, Map<String, Path> volumes) {

    static final Path JLINK = Path.of(System.getProperty("kvd.root"), "jlink");

    /// Reads a target of the Dockerfile.
    static ContainerSpec of(String target) throws IOException {
        Map<String, String> last = new HashMap<>(Map.of("USER", "0"));
        Map<String, String> environment = new HashMap<>();
        boolean applies = false;
        for (String line : Files.readAllLines(JLINK.resolve("Dockerfile"))) {
            String[] words = line.split(" ", 2);
            if (words[0].equals("FROM")) {
                applies = line.endsWith(" AS files") || line.equals("FROM files AS " + target);
            } else if (applies && words[0].equals("ENV")) {
                environment.put(words[1].split("=")[0], words[1].split("=")[1]);
            } else if (applies && words.length == 2) {
                last.put(words[0], words[1]);
            }
        }
        return new ContainerSpec(last.get("USER"), last.get("WORKDIR"), environment,
                List.of(new Gson().fromJson(last.get("CMD"), String[].class)), Map.of());
    }

    ContainerSpec withUser(String other) {
        return new ContainerSpec(other, workingDirectory, environment, command, volumes);
    }

    ContainerSpec running(List<String> other) {
        return new ContainerSpec(user, workingDirectory, environment, other, volumes);
    }

    /// @param line the container's command and its arguments, separated by spaces
    ContainerSpec running(String line) {
        return running(List.of(line.split(" ")));
    }

    /// @param line a command for `sh`, which may use the container's environment variables
    ContainerSpec runningInShell(String line) {
        return running(List.of("sh", "-c", "exec " + line));
    }

    ContainerSpec with(Map<String, String> variables) {
        Map<String, String> all = new HashMap<>(environment);
        all.putAll(variables);
        return new ContainerSpec(user, workingDirectory, all, command, volumes);
    }

    ContainerSpec mounting(String path, Path volume) {
        Map<String, Path> all = new HashMap<>(volumes);
        all.put(path, volume);
        return new ContainerSpec(user, workingDirectory, environment, command, all);
    }
}
