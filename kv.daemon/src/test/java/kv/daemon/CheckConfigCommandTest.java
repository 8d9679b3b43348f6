package kv.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kv.daemon.damage.LocalServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CheckConfigCommandTest {

    @TempDir
    private Path temp;

    private static void check(ExitCode expected, String text, String input, String argument) {
        var bytes = new ByteArrayOutputStream();
        var out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        ExitCode code = CheckConfigCommand.run(List.of(argument), Map.of(),
                new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)), out, out);
        String output = bytes.toString(StandardCharsets.UTF_8);
        assertEquals(expected, code, output);
        assertTrue(output.contains(text), output);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        backup-url: /mnt/backup                            | unknown backup target
        {backup-url: "file:///a", backup-key-file: absent} | absent
        storage-engine: misspelt                           | misspelt
        storage-option: misspelt=1                         | misspelt
        auth-token: jwt,sign-method=RS256,priv-key=absent  | --auth-token
        log-outputs: [absent/kvd.log]                      | --log-outputs
        election-timeout: 1                                | election-timeout
        ''                                                 | standard input is empty
        """)
    void refusesWhatAStartRefuses(String config, String error) {
        check(ExitCode.REFUSED, error, config, "--stdin");
    }

    @Test
    void acceptsTheSettingsOfARunningMember() {
        try (LocalServer server = new LocalServer(temp, "rocksdb")) {
            check(ExitCode.STOPPED, "can use these settings", "", "--data-dir=" + temp);
            server.put("accepted", new byte[1]);
        }
    }

    @Test
    void aRotatingLogNeedsNoDirectory() {
        check(ExitCode.STOPPED, "can use these settings",
                "{log-outputs: [" + temp + "/new/kvd.log], enable-log-rotation: true}", "--stdin");
    }

    @Test
    void onlyAnInstalledFileNeedsItsCertificates() throws IOException {
        String config = """
                data-dir: %s/data
                listen-client-urls: https://127.0.0.1:0
                advertise-client-urls: https://127.0.0.1:0
                client-transport-security: {cert-file: absent.pem, key-file: absent.key}
                """.formatted(temp);
        check(ExitCode.STOPPED, "can use these settings", config, "--stdin");
        check(ExitCode.REFUSED, "absent.pem", "",
                "--config-file=" + Files.writeString(temp.resolve("kvd.yml"), config));
        assertFalse(Files.exists(temp.resolve("data")));
    }
}
