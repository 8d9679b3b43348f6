package kv.member.upkeep.space;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import kv.member.log.Log;
import kv.member.service.Quota;
import kv.store.file.BrokenStore;
import kv.store.file.DataDirectory;
import kv.store.file.FileAccess;

/// Clears the alarm `NOSPACE` that this member has raised. An alarm does not say who has raised it,
/// so the member records that in a file, which outlasts a restart. It does so in every compaction
/// mode, because operators switch to the mode `space` after an alarm. Confined to kvd-engine.
final class LocalNoSpaceAlarm {

    private static final Log LOG = Log.of(LocalNoSpaceAlarm.class);

    private final Quota quota;
    private final FileAccess files;
    private final Path path;
    private boolean raised;

    LocalNoSpaceAlarm(Quota quota, FileAccess files, Path dataDirectory) {
        this.quota = quota;
        this.files = files;
        path = DataDirectory.ownAlarm(dataDirectory);
        raised = files.exists(path);
    }

    /// Records whether this member has raised the alarm, and disarms it if that is allowed.
    ///
    /// @param replayed whether this member has replayed its log, and so knows the alarms
    /// @param mayClear whether the compaction mode is `space`, and every voter has free space
    void check(boolean replayed, boolean mayClear) {
        if (quota.takeRaised()) {
            storeRaised(true);
        } else if (raised && replayed && !quota.alarmed()) {
            storeRaised(false);
        } else if (raised && replayed && mayClear) {
            quota.disarm();
        }
    }

    private void storeRaised(boolean now) {
        try {
            if (now && !raised) {
                files.replaceText(path, "");
            } else if (!now) {
                files.delete(path);
                files.syncDirectory(path.getParent());
            }
        } catch (BrokenStore | IOException | UncheckedIOException failed) {
            LOG.warn("could not note whether this member has raised the alarm NOSPACE",
                    "path", path, "error", failed.getMessage(),
                    "next-step", "if the alarm stays after a restart, run kvsh alarm disarm");
        }
        raised = now;
    }
}
