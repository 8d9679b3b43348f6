package kv.server.http;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import kv.member.cluster.version.Program;
import org.junit.jupiter.api.Test;

class VersionTextTest {

    @Test
    void onlyPeersAreToldTheLevel() {
        SteadyMember member = SteadyMember.in("normal");
        assertTrue(VersionText.forPeers(member).endsWith("\",\"kvdLevel\":" + Program.LEVEL + "}"));
        assertFalse(VersionText.of(member).contains("kvd"));
    }

    @Test
    void peersAreToldTheRoom() {
        assertTrue(VersionText.forPeers(SteadyMember.in("normal"))
                .contains(",\"kvdDataLimit\":2000,\"kvdDataNeeded\":1000,"));
    }
}
