package kv.server.assembly;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SystemdUnitTest {

    @Test
    void findsTheUnitInBothVersionsOfControlGroups() {
        var etcd = Optional.of(new SystemdUnit("etcd@a.service"));
        assertEquals(etcd,
                SystemdUnit.fromCgroups("0::/system.slice/system-etcd.slice/etcd@a.service\n"));
        assertEquals(etcd,
                SystemdUnit.fromCgroups("3:cpu:/\n1:name=systemd:/a.slice/etcd@a.service\n"));
        assertEquals(Optional.empty(),
                SystemdUnit.fromCgroups("0::/user@0.service/app.slice/a.scope\n"));
    }

    @Test
    void refusesOnlyAUnitThatForbidsCompiledCode(@TempDir Path folder) throws IOException {
        Path systemctl = Files.writeString(folder.resolve("systemctl"), """
                #!/bin/sh
                [ "$3" = strict.service ] && echo "${2#*=}=yes" || echo "${2#*=}=no"
                """);
        Files.setPosixFilePermissions(systemctl, PosixFilePermissions.fromString("rwx------"));
        var findings = new CheckResults(unused -> { });
        new SystemdUnit("plain.service").check(systemctl.toString(), findings);
        new SystemdUnit("strict.service").check(folder.resolve("missing").toString(), findings);
        assertFalse(findings.hasRefusal());
        new SystemdUnit("strict.service").check(systemctl.toString(), findings);
        assertTrue(findings.hasRefusal());
    }
}
