package kv.member.service.auth;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import kv.member.config.ServerConfig;
import kv.store.auth.Account;
import kv.store.auth.AuthState;
import kv.store.file.BrokenStore;
import kv.store.file.DataDirectory;
import kv.store.file.FileAccess;
import kv.store.file.StoreFile;
import kv.store.file.StoreRefusal;
import kv.store.mvcc.ReadView;

/// The state of users and roles from which [InitialAuth] begins.
///
/// Only a member that has seen no election can tell that its data is restored. So that member saves
/// the baseline in `member/restored-without-users`, and continues from there after a crash. The
/// file has no effect once users or roles have seen any other change.
///
/// @param revision the auth revision, which counts all changes of users and roles
/// @param hasRootRole whether the role `root` exists already
public record AuthBaseline(long revision, boolean hasRootRole) {

    /// That of a new cluster.
    static final AuthBaseline NEW = new AuthBaseline(1, false);

    private static final int MAX_BYTES = 64;

    /// Finds the baseline of a restored cluster that `--root-password-file` protects. Changes
    /// nothing.
    ///
    /// @param looksRestored whether the member has data, but has seen no election. So has a founder
    ///     that has never met the others, which may have served clients for long. Data like that of
    ///     a new cluster therefore follows the rules for one
    /// @param awaitsBump whether the revision will rise, so that even empty data will not look new
    /// @throws kv.member.config.RefusedStart if the password is needed, and its file is unusable
    public static Optional<AuthBaseline> ofRestored(FileAccess files, ServerConfig config,
            boolean looksRestored, boolean awaitsBump, ReadView view) {
        AuthState users = view.users();
        boolean restored = looksRestored
                && (awaitsBump || hasHadData(view) || users.revision() != NEW.revision);
        return config.auth().rootPassword().flatMap(password -> {
            Optional<AuthBaseline> due = (restored && users.userNames().isEmpty()
                    ? Optional.of(new AuthBaseline(
                            users.revision(), users.role(Account.ROOT).isPresent()))
                    : read(files, path(config)))
                    .filter(baseline -> InitialAuthStep.next(users, baseline).isPresent());
            if (due.isPresent() && restored) {
                password.read();
            }
            return due;
        });
    }

    /// Whether there are leases, or have been keys. The revision shows deleted keys too.
    static boolean hasHadData(ReadView view) {
        return view.revision() > 1 || view.lessor().count() > 0;
    }

    /// Saves the result of [#ofRestored], before the member can take part in an election.
    public static void save(FileAccess files, ServerConfig config, Optional<AuthBaseline> found) {
        Path path = path(config);
        try {
            if (found.isPresent()) {
                AuthBaseline baseline = found.get();
                files.replaceText(path, baseline.revision + " " + baseline.hasRootRole + "\n");
            } else if (files.exists(path)) {
                files.delete(path);
                files.syncDirectory(path.getParent());
            }
        } catch (IOException failed) {
            throw BrokenStore.naming(path, failed);
        }
    }

    private static Optional<AuthBaseline> read(FileAccess files, Path path) {
        if (!files.exists(path)) {
            return Optional.empty();
        }
        try (StoreFile file = files.open(path, FileAccess.OpenMode.READ)) {
            ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(file.sizeBytes(), MAX_BYTES));
            file.read(bytes, 0);
            String text = new String(bytes.array(), StandardCharsets.ISO_8859_1);
            if (!text.matches("[0-9]{1,18} (true|false)\n")) {
                throw new StoreRefusal(path, "is damaged",
                        "delete the file, start, and check that authentication is on.");
            }
            return Optional.of(new AuthBaseline(
                    Long.parseLong(text.split(" ")[0]), text.endsWith("true\n")));
        } catch (IOException failed) {
            throw BrokenStore.naming(path, failed);
        }
    }

    private static Path path(ServerConfig config) {
        return DataDirectory.authBaseline(config.member().dataDirectory());
    }
}
