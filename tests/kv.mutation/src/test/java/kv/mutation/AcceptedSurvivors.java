package kv.mutation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// The mutants that may survive the tests. Their file consists of paragraphs: a comment that says
/// why the changes cannot harm safety, and then one [key][Mutant#key()] per line.
record AcceptedSurvivors(Set<String> keys) {

    static AcceptedSurvivors read(Path file) throws IOException {
        return parse(Files.readAllLines(file));
    }

    static AcceptedSurvivors parse(List<String> lines) {
        Set<String> keys = new LinkedHashSet<>();
        boolean hasReason = false;
        for (String line : lines) {
            if (line.isBlank() || line.startsWith("#")) {
                hasReason = !line.isBlank();
            } else if (hasReason) {
                keys.add(line.strip());
            } else {
                throw new IllegalArgumentException("begin the paragraph with a reason: " + line);
            }
        }
        return new AcceptedSurvivors(keys);
    }

    /// Only the survivors in the top-level classes with the given simple names.
    AcceptedSurvivors inClasses(List<String> names) {
        return new AcceptedSurvivors(keys.stream()
                .filter(key -> names.contains(key.split("[.$]")[0]))
                .collect(Collectors.toCollection(LinkedHashSet::new)));
    }

    /// One line for each survivor that is not listed, and for each entry that is no longer needed.
    ///
    /// The entry of a mutant that has timed out is not obsolete, because a busy machine can cause a
    /// timeout.
    List<String> differences(List<Mutant> mutants) {
        List<String> differences = new ArrayList<>();
        Set<String> obsolete = new LinkedHashSet<>(keys);
        for (Mutant mutant : mutants) {
            if (!mutant.failedTest()) {
                obsolete.remove(mutant.key());
            }
            if (mutant.survived() && !keys.contains(mutant.key())) {
                differences.add(mutant.status() + " " + mutant.location() + "  " + mutant.key());
            }
        }
        obsolete.forEach(key -> differences.add("OBSOLETE  " + key));
        return differences;
    }
}
