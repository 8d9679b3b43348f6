package kv.shell.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class UserProgramTest {

    private static Map<String, String> restored(Map<String, String> environment) {
        Map<String, String> changed = new HashMap<>(environment);
        UserProgram.restoreLocale(changed);
        return changed;
    }

    @Test
    void runsInTheLocaleOfTheUser() {
        assertEquals(Map.of("LC_ALL", "de_DE.UTF-8"),
                restored(Map.of("LC_ALL", "C.UTF-8", "KVSH_LC_ALL", "de_DE.UTF-8")));
        assertEquals(Map.of("LC_ALL", ""),
                restored(Map.of("LC_ALL", "C.UTF-8", "KVSH_LC_ALL", "")));
        assertEquals(Map.of("LANGUAGE", "de"), restored(Map.of("KVSH_LANGUAGE", "de")));
        assertEquals(Map.of("LC_ALL", "fr_FR"), restored(Map.of("LC_ALL", "fr_FR")));
    }
}
