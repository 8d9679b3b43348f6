package kv.server.flags;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Set;
import kv.member.config.ClusterConfig;
import kv.member.config.Discovery;
import kv.member.config.RefusedStart;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JoinFlagsTest {

    private static ClusterConfig read(String line) {
        return ((Flags.Request.Run) Flags.read(List.of(line.split(" ")), Map.of())).config()
                .cluster();
    }

    @Test
    void theInitialClusterIsIgnored() {
        ClusterConfig cluster = read("--name=c --initial-cluster=a=http://a:1,b=http://b:1"
                + " --join=https://a:2,https://b:2 --join-cacert=ca.pem");

        assertEquals(Set.of("c"), cluster.initial().keySet());
        assertEquals(2, ((Discovery.Join) cluster.discovery()).endpoints().size());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --join=https://a:1,http://b:1                | must have TLS
            --join=http://a:1 --join-cacert=ca.pem       | must have TLS
            --join=https://a:1 --join-cert=c.pem         | both --join-cert and --join-key
            --join=http://a:1 --join-user=root           | both --join-user and
            --join-user=root                             | --join-user needs --join
            --join=http://a:1 --discovery-srv=example.org | combined with --discovery-srv
            --join=http://a:1 --proxy=on                 | combined with --proxy
            """)
    void contradictionsAreRefused(String line, String reason) {
        String actual = assertThrows(RefusedStart.class, () -> read(line)).reason();

        assertTrue(actual.contains(reason), actual);
    }
}
