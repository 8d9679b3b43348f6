package kv.member.cluster.reconfiguration;

import static org.junit.jupiter.api.Assertions.assertEquals;

import kv.member.cluster.peer.RemoteCluster;
import kv.member.cluster.version.MemberRoom;
import org.junit.jupiter.api.Test;

class PromotionTest {

    @Test
    void aFollowerPassesOnWhichRoomTheLearnerLacks() {
        String text = MemberRoom.REFUSAL + "the data takes 95 % of the learner's quota";

        assertEquals(
                text, Promotion.refusal(new RemoteCluster.Refused(412, text + "\n")).getMessage());
    }
}
