package kv.house.lint;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Separates the files to lint from the exempt ones, which are older than the linters and are
/// listed by path.
///
/// A listed file that has moved is recognized by its name, if only one unlisted file has it. If the
/// list has the name several times, as with `package-info.java`, the name of the folder must be the
/// same too. While a listed file is in its place, no other file is exempt through it.
///
/// @param linted the files that are not exempt
/// @param obsolete the listed paths whose file is gone
record UnlintedFiles(List<Path> linted, List<Path> obsolete) {

    /// Matches the exemption list against the existing files. All paths are relative to the
    /// repository.
    static UnlintedFiles match(List<Path> listed, Collection<Path> existing) {
        Set<Path> unlisted = new TreeSet<>(existing);
        List<Path> missing = new ArrayList<>();
        for (Path path : listed) {
            if (!unlisted.remove(path)) {
                missing.add(path);
            }
        }
        List<Path> obsolete = new ArrayList<>();
        for (Path path : missing) {
            Path ending = identifyingSuffix(path, listed);
            List<Path> moved = unlisted.stream().filter(file -> file.endsWith(ending)).toList();
            if (moved.size() == 1) {
                unlisted.remove(moved.getFirst());
            } else {
                obsolete.add(path);
            }
        }
        return new UnlintedFiles(List.copyOf(unlisted), List.copyOf(obsolete));
    }

    /// The end of a path by which a moved file is recognized: the file name, with its folder if
    /// several listed files have that name.
    private static Path identifyingSuffix(Path path, List<Path> listed) {
        boolean common = listed.stream().filter(other -> other.endsWith(path.getFileName()))
                .count() > 1;
        int names = path.getNameCount();
        return path.subpath(Math.max(0, names - (common ? 2 : 1)), names);
    }
}
