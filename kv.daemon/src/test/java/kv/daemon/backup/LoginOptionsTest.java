package kv.daemon.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class LoginOptionsTest {

    private static String login(Map<String, String> environment, String... flags) {
        return CommandLine.populateCommand(new LoginOptions(), flags).request(environment)
                .map(request -> request.getName() + " " + request.getPassword()).orElse("none");
    }

    @Test
    void splitsTheUserAtTheFirstColonUnlessThereIsAPassword() {
        assertEquals("none", login(Map.of()));
        assertEquals("a b:c", login(Map.of(), "--user", "a:b:c"));
        assertEquals("a:b c", login(Map.of(), "--user", "a:b", "--password", "c"));
    }

    @Test
    void flagsComeBeforeVariables() {
        assertEquals("a b", login(Map.of("ETCDCTL_USER", "a:b")));
        Map<String, String> both = Map.of("ETCDCTL_USER", "a", "ETCDCTL_PASSWORD", "b");
        assertEquals("a b", login(both));
        assertEquals("c b", login(both, "--user", "c"));
        assertEquals("c d", login(both, "--user", "c:d"));
    }
}
