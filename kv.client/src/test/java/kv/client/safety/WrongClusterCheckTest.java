package kv.client.safety;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import kv.api.report.JoinStatusReport;
import kv.api.report.ReportJson;
import kv.client.cluster.Verdict;
import org.junit.jupiter.api.Test;

class WrongClusterCheckTest {

    @Test
    void onlyAMemberThatNamesAnotherClusterIsAConcern() {
        var report = ReportJson.read("{}", JoinStatusReport.class);
        assertEquals(Optional.empty(), WrongClusterCheck.finding("m1", report));

        report = ReportJson.read("{otherCluster: c2}", JoinStatusReport.class);
        Verdict verdict = WrongClusterCheck.finding("m1", report).orElseThrow();
        assertEquals(Verdict.Level.CONCERN, verdict.level());
        assertTrue(verdict.sentence().startsWith("m1 has not joined cluster c2"));
    }
}
