package kv.server.http;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import kv.member.cluster.version.ReportedProgram;
import org.junit.jupiter.api.Test;

class VersionTextTest {

    @Test
    void onlyPeersAreToldTheLevel() {
        SteadyMember member = SteadyMember.in("normal");
        assertTrue(VersionText.forPeers(member, false)
                .endsWith("\",\"kvdLevel\":" + ReportedProgram.LEVEL + "}"));
        assertFalse(VersionText.of(member).contains("kvd"));
    }

    @Test
    void peersAreToldOfAJoinWhileItLasts() {
        SteadyMember member = SteadyMember.in("normal");
        assertTrue(VersionText.forPeers(member, true).contains(",\"kvdJoins\":true,"));
        assertFalse(VersionText.forPeers(member, false).contains("kvdJoins"));
    }

    @Test
    void peersAreToldTheRoom() {
        assertTrue(VersionText.forPeers(SteadyMember.in("normal"), false)
                .contains(",\"kvdDataLimit\":2000,\"kvdDataNeeded\":1000,\"kvdDataBorrowed\":0,"));
        assertTrue(VersionText.forPeers(SteadyMember.in("normal"), false)
                .contains(",\"kvdQuota\":9000,\"kvdQuotaUsed\":3000,\"kvdReleasedRevision\":7,"));
    }

    @Test
    void theLimitsOfALearnerAreHiddenFromEarlierReleases() {
        String text = VersionText.forPeers(SteadyMember.in("learner"), false);
        assertFalse(text.contains("\"kvdDataLimit\"") || text.contains("\"kvdQuota\""), text);
    }
}
