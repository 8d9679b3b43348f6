package kv.server.http;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import kv.member.cluster.version.ReportedProgram;
import org.junit.jupiter.api.Test;

class VersionTextTest {

    @Test
    void onlyPeersAreToldTheLevel() {
        SteadyMember member = SteadyMember.in("normal");
        assertTrue(VersionText.forPeers(member, false, true)
                .endsWith("\",\"kvdLevel\":" + ReportedProgram.LEVEL + "}"));
        assertFalse(VersionText.of(member).contains("kvd"));
    }

    @Test
    void peersAreToldOfAJoinWhileItLasts() {
        SteadyMember member = SteadyMember.in("normal");
        assertTrue(VersionText.forPeers(member, true, true).contains(",\"kvdJoins\":true,"));
        assertFalse(VersionText.forPeers(member, false, true).contains("kvdJoins"));
    }

    @Test
    void peersAreToldTheRoomIfItIsToLimitThem() {
        assertTrue(VersionText.forPeers(SteadyMember.in("normal"), false, true)
                .contains(",\"kvdDataLimit\":2000,\"kvdDataNeeded\":1000,"));
        assertTrue(VersionText.forPeers(SteadyMember.in("normal"), false, true)
                .contains(",\"kvdQuota\":9000,\"kvdQuotaUsed\":3000,\"kvdReleasedRevision\":7,"));
        assertFalse(VersionText.forPeers(SteadyMember.in("normal"), false, false)
                .contains("kvdData"));
    }
}
