package kv.member.offline.takeover;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import kv.store.file.DataDirectory;
import kv.store.file.FileAccess;

/// The files of kvd's storage engine and those derived from it, of which etcd has none. Stateless.
final class KvdOnlyFiles {

    private static final String POSITION_PATTERN = "[0-9a-f]{16}-[0-9a-f]{16}";

    private KvdOnlyFiles() {
    }

    /// Lists the engine's files and the derived files that exist, without the file that names the
    /// engine.
    static List<Path> listExisting(FileAccess files, DataDirectory directory) throws IOException {
        List<Path> parts = new ArrayList<>();
        if (directory.engine().isPresent()) {
            parts.addAll(matching(files, directory.memberDirectory(),
                    Pattern.quote(directory.engine().get()) + "(\\." + POSITION_PATTERN + ")?"));
        }
        parts.addAll(matching(
                files, directory.snapDirectory(), POSITION_PATTERN + "\\.snap\\.db(\\.tmp)?"));
        parts.add(DataDirectory.savedIndex(directory.root()));
        parts.add(DataDirectory.unfinishedIndex(directory.root()));
        parts.addAll(DataDirectory.revisionTimes(directory.root()));
        parts.add(DataDirectory.verification(directory.root()));
        parts.add(DataDirectory.verdict(directory.root()));
        parts.add(DataDirectory.etcdAgreement(directory.root()));
        parts.add(DataDirectory.ownAlarm(directory.root()));
        parts.add(DataDirectory.soleFounding(directory.root()));
        parts.add(DataDirectory.authBaseline(directory.root()));
        parts.add(DataDirectory.learnerStarts(directory.root()));
        return parts.stream().filter(files::exists).toList();
    }

    private static List<Path> matching(FileAccess files, Path parent, String pattern)
            throws IOException {
        return files.list(parent).stream().filter(name -> name.matches(pattern))
                .map(parent::resolve).toList();
    }
}
