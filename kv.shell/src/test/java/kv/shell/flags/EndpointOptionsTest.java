package kv.shell.flags;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import kv.shell.session.CommandFailure;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndpointOptionsTest {

    private static final Map<String, List<String>> RECORDS = Map.of(
            "_etcd-client-ssl._tcp.a.test", List.of("m.a.test:1", "nota.test:2"),
            "_etcd-client._tcp.a.test", List.of("m.a.test:3"),
            "_etcd-client-blue._tcp.a.test", List.of("m.a.test:4"));

    private static String urls(String flags) {
        return urls(flags, false);
    }

    private static String urls(String flags, boolean tls) {
        EndpointOptions options = new EndpointOptions(
                name -> RECORDS.getOrDefault(name, List.of()));
        Arguments.parser(options).parseArgs(flags.split(" "));
        return String.join(" ", options.urls(tls));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --endpoints=a:1 --insecure-transport                  | a:1
            --endpoints=a:1,http://b:2 --insecure-transport=false | https://a:1 http://b:2
            --endpoints=,a:1,,b:2,                                | a:1 b:2
            -d a.test | https://m.a.test:1 https://nota.test:2 http://m.a.test:3
            -d a.test --insecure-discovery=false                  | https://m.a.test:1
            -d a.test --discovery-srv-name blue                   | http://m.a.test:4
            """)
    void selectsTheServers(String flags, String expected) {
        assertEquals(expected, urls(flags));
    }

    @Test
    void noRecordTurnsOffTheTlsThatTheUserHasChosen() {
        String secure = "https://m.a.test:1 https://nota.test:2";
        assertEquals(secure, urls("-d a.test", true));
        assertEquals(secure, urls("-d a.test --insecure-transport=false"));
        assertThrows(CommandFailure.class, () -> urls("-d a.test --discovery-srv-name blue", true));
    }

    @Test
    void doesNotFallBackToAnotherCluster() {
        assertThrows(CommandFailure.class, () -> urls("-d b.test"));
        assertThrows(CommandFailure.class, () -> urls("--endpoints=,"));
    }
}
