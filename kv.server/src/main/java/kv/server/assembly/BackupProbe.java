package kv.server.assembly;

import java.io.IOException;
import kv.api.spi.backup.BackupTarget;
import kv.member.log.Log;

/// Asks the target of the backup once at the start, in the background. The first call of a client
/// loads its code and finds its credentials, which takes seconds that a new leader does not have.
/// A follower with wrong settings is also noticed before it leads. Stateless.
final class BackupProbe {

    private static final Log LOG = Log.of(BackupProbe.class);

    private BackupProbe() {
    }

    static void start(BackupTarget target) {
        Thread.ofPlatform().daemon().name("kvd-backup-probe").start(() -> {
            try {
                target.list("", "", 1);
            } catch (IOException | RuntimeException failed) {
                LOG.warn("cannot reach the target of the backup", "error", failed.toString(),
                        "next-step", "check --backup-url and the credentials of this member");
            }
        });
    }
}
