package kv.house;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// Checks that `META-INF/services` lists the same providers as `module-info`, which Java ignores on
/// a class path.
class ServiceFilesTest {

    @Test
    void serviceFilesNameTheProvidersOfTheModule() {
        for (ModuleFolder module : Repository.modules()) {
            module.descriptor().ifPresent(declared -> {
                Map<String, List<String>> provided = new TreeMap<>();
                declared.provides().forEach(kind -> provided.put(kind.service(), kind.providers()));
                Path folder = module.folder().resolve("src/main/resources/META-INF/services");
                assertEquals(provided, listed(folder),
                        Repository.name(folder) + " needs a file for each `provides`");
            });
        }
    }

    private static Map<String, List<String>> listed(Path folder) {
        Map<String, List<String>> listed = new TreeMap<>();
        for (Path file : Repository.files(folder, _ -> true)) {
            listed.put(file.getFileName().toString(), Repository.lines(file).stream()
                    .filter(line -> !line.isBlank() && !line.startsWith("#")).toList());
        }
        return listed;
    }
}
