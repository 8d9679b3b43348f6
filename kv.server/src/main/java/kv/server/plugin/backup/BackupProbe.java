package kv.server.plugin.backup;

import java.io.IOException;
import kv.api.spi.backup.BackupTarget;
import kv.member.log.Log;

/// Makes one background call to the backup target at startup. A client's first call loads its code
/// and finds its credentials, which would delay a new leader by seconds. The call also reveals
/// wrong settings on a follower before it becomes leader. Stateless.
public final class BackupProbe {

    private static final Log LOG = Log.of(BackupProbe.class);

    private BackupProbe() {
    }

    /// Starts the call on a thread of its own.
    public static void start(BackupTarget target) {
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
