package kv.client.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.spi.client.ClientSession;
import kv.client.cluster.Verdict.Level;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class QuorumDiagnosisTest {

    private final CompletableFuture<String> hung = new CompletableFuture<>();
    private final ClientSession session = (ClientSession) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {ClientSession.class},
            (proxy, method, arguments) -> switch ((String) arguments[0]) {
                case "led" -> "etcd_server_has_leader 1\n";
                case "alone" -> "etcd_server_has_leader 0\n";
                case "hung" -> hung.join();
                default -> throw new KvException(
                        StatusCode.UNAVAILABLE, "http://dead/metrics: connection refused");
            });

    @AfterEach
    void wake() {
        hung.complete("");
    }

    private QuorumDiagnosis read(String... endpoints) {
        return QuorumDiagnosis.read(session, List.of(endpoints), Duration.ofSeconds(20));
    }

    @Test
    void namesTheLostQuorumAndTheWayOut() {
        QuorumDiagnosis diagnosis = read("dead", "alone");
        assertEquals("connection refused", diagnosis.findings().getFirst().text());
        assertEquals(Level.DEGRADED, diagnosis.verdict().level());
        assertTrue(diagnosis.verdict().sentence().matches("There is no leader.*reachable: dead."));
        assertTrue(diagnosis.verdict().advice().contains("kvd recover"));
    }

    @Test
    void doesNotBlameTheQuorumIfOneMemberIsCutOff() {
        Verdict verdict = read("alone", "led").verdict();
        assertEquals("The cluster has a leader. Cut off from it: alone.", verdict.sentence());
        assertEquals("Try again at led.", verdict.advice());
    }

    @Test
    void doesNotWaitForAMemberThatHangs() {
        assertEquals(Level.DOWN, QuorumDiagnosis.read(
                session, List.of("hung"), Duration.ofMillis(1)).verdict().level());
    }
}
