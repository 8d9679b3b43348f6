package kv.integration.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import kv.harness.ProgramProbe;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests which installed programs the tests refuse. Scripts stand in for the programs.
class ProgramProbeIT {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            node    | echo v24.11.0                     | Node.js 26 or later
            node    | echo v26.0.0                      |
            openssl | case $* in *-CA*) exit 1; esac    | OpenSSL 3 or later
            openssl | case $* in *-noenc*) exit 1; esac | OpenSSL 3 or later
            openssl | true                              |
            tmux    | echo resize-pane                  | tmux 2.9 or later
            etcd    | echo etcd Version: 3.3.25         | etcd 3.4
            etcd    | echo etcd Version: 3.4.23         |
            python3 | exit 1                            | Python 3.15 or later
            other   | exit 1                            |
            """)
    void namesWhatAnUnsuitableProgramLacks(String name, String script, String need,
            @TempDir Path folder) throws IOException {
        Path program = Files.writeString(folder.resolve(name), "#!/bin/sh\n" + script);
        assertTrue(program.toFile().setExecutable(true));
        assertEquals(Optional.ofNullable(need), ProgramProbe.unmetNeed(program));
    }
}
