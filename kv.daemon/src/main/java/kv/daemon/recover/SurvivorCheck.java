package kv.daemon.recover;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import kv.api.pb.etcdserverpb.AlarmMember;
import kv.api.pb.etcdserverpb.AlarmType;
import kv.api.pb.etcdserverpb.Metadata;
import kv.api.spi.storage.Table;
import kv.member.offline.StoppedMemberState;
import kv.store.file.DataDirectory;
import kv.store.file.StoreRefusal;
import kv.store.schema.AlarmRow;

/// Decides whether the state of a survivor is fit to become a cluster.
///
/// @param directory the survivor's data directory
/// @param allowDamage whether damage only causes a warning
/// @param err receives the warnings
record SurvivorCheck(Path directory, boolean allowDamage, PrintStream err) {

    /// @throws StoreRefusal if the state is empty, incomplete, or known to be wrong
    void check(StoppedMemberState state) throws IOException {
        state.log().damage().forEach(damage -> err.println("warning: " + damage));
        state.describeLostEntries().ifPresent(loss -> onDamage("has an incomplete log: " + loss,
                "give --from-wal-dir if the member had a --wal-dir. Otherwise "));
        if (state.appliedPosition().index() == 0) {
            throw new StoreRefusal(directory, "has never received the cluster's data",
                    "use another member, or restore a backup.");
        }
        checkVerdict();
        long memberId = StoppedMemberState.ids(state.log()).map(Metadata::getNodeID).orElse(0L);
        state.rows().scan(Table.ALARM, new byte[0], null, (key, value) -> {
            onAlarm(AlarmRow.decode(key), memberId);
            return true;
        });
    }

    /// The only check that is possible while the survivor runs.
    void checkVerdict() throws IOException {
        Path verdict = DataDirectory.verdict(directory);
        if (Files.exists(verdict)
                && !Files.readString(verdict, StandardCharsets.ISO_8859_1).startsWith("trusted")) {
            onDamage("may have wrong data: a majority has contradicted this member", "");
        }
    }

    private void onAlarm(AlarmMember alarm, long memberId) {
        // An alarm with the id 0 says that the wrong member is unknown.
        boolean mayBeOwn = alarm.getMemberID() == memberId || alarm.getMemberID() == 0;
        if (alarm.getAlarm() == AlarmType.CORRUPT && mayBeOwn) {
            onDamage("may have wrong data: the alarm CORRUPT is raised", "");
        }
        err.println("warning: the new cluster begins without the alarm " + alarm.getAlarm()
                + " of member " + Long.toHexString(alarm.getMemberID()));
    }

    private void onDamage(String finding, String firstAdvice) {
        if (!allowDamage) {
            throw new StoreRefusal(directory, finding, firstAdvice + "use another member, restore"
                    + " a backup, or accept this member's data with --allow-damage.");
        }
        err.println("warning: " + directory + " " + finding);
    }
}
