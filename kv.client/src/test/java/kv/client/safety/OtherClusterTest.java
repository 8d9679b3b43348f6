package kv.client.safety;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import java.util.Optional;
import kv.client.cluster.Verdict;
import org.junit.jupiter.api.Test;

class OtherClusterTest {

    @Test
    void onlyAMemberThatNamesAnotherClusterIsAConcern() {
        var report = new JsonObject();
        assertEquals(Optional.empty(), OtherCluster.finding("m1", report));

        report.addProperty("otherCluster", "c2");
        Verdict verdict = OtherCluster.finding("m1", report).orElseThrow();
        assertEquals(Verdict.Level.CONCERN, verdict.level());
        assertTrue(verdict.sentence().startsWith("m1 has not joined cluster c2"));
    }
}
