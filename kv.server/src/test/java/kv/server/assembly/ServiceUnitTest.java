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

class ServiceUnitTest {

    @Test
    void findsTheUnitInBothVersionsOfControlGroups() {
        var etcd = Optional.of(new ServiceUnit("etcd@a.service"));
        assertEquals(etcd, ServiceUnit.in("0::/system.slice/system-etcd.slice/etcd@a.service\n"));
        assertEquals(etcd, ServiceUnit.in("3:cpu:/\n1:name=systemd:/a.slice/etcd@a.service\n"));
        assertEquals(Optional.empty(), ServiceUnit.in("0::/user@0.service/app.slice/a.scope\n"));
    }

    @Test
    void refusesOnlyAUnitThatForbidsCompiledCode(@TempDir Path folder) throws IOException {
        Path systemctl = Files.writeString(folder.resolve("systemctl"), """
                #!/bin/sh
                [ "$3" = strict.service ] && echo "${2#*=}=yes" || echo "${2#*=}=no"
                """);
        Files.setPosixFilePermissions(systemctl, PosixFilePermissions.fromString("rwx------"));
        var findings = new Findings(_ -> { });
        new ServiceUnit("plain.service").check(systemctl.toString(), findings);
        new ServiceUnit("strict.service").check(folder.resolve("missing").toString(), findings);
        assertFalse(findings.refused());
        new ServiceUnit("strict.service").check(systemctl.toString(), findings);
        assertTrue(findings.refused());
    }
}
