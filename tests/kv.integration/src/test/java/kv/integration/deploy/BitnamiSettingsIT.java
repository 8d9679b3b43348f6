package kv.integration.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import kv.harness.CommandResult;
import kv.harness.ExternalCommand;
import kv.harness.ExternalProgram;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests what the container's scripts decide about the settings of Bitnami's image. Here their
/// paths are relative, and `kvd` and `curl` only print what they get. `tests/container.sh` runs the
/// real ones.
@EnabledOnOs(value = OS.LINUX, disabledReason = "the container's scripts use the tools of Linux")
class BitnamiSettingsIT {

    private static final String FIXTURES = """
            volume=bitnami/etcd/data
            etcd_data() { mkdir -p "$1/member"; }
            kvd_data() { etcd_data "$1"; touch "$1/member/storage-engine"; }
            mount_config() { mkdir -p opt/bitnami/etcd/conf; : >opt/bitnami/etcd/conf/etcd.yaml; }
            """;

    @TempDir
    private Path root;

    @BeforeEach
    void install() throws IOException {
        ExternalProgram.require("bash", "bash");
        ExternalCommand.script("""
                mkdir bin && cd bin
                for script in etcd bitnami; do
                    sed -E 's,([ =])/((opt/)?bitnami|proc),\\1\\2,g' \
                        "$1/src/container/$script" >$script
                done
                for link in entrypoint run healthcheck; do ln -s bitnami $link.sh; done
                cat >kvd <<'END'
                #!/bin/sh
                echo "started $*" && env
                [ -z "$ETCD_ROOT_PASSWORD_FILE" ] || cat "$ETCD_ROOT_PASSWORD_FILE" >received || :
                END
                ln -s kvd curl && chmod +x *
                """).inDirectory(root).succeed(ContainerSpec.JLINK);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ETCD_ROOT_PASSWORD=$1 etcd", "ETCD_ROOT_PASSWORD=$1 etcd --name m",
        "ETCD_ROOT_PASSWORD=$1 ALLOW_NONE_AUTHENTICATION=yes entrypoint.sh run.sh",
        "ETCD_ROOT_PASSWORD_FILE=file entrypoint.sh kvd",
        "ETCD_ROOT_PASSWORD=sesame ETCD_ROOT_PASSWORD_FILE=file etcd",
        "ETCD_ROOT_PASSWORD=sesame ETCD_ROOT_PASSWORD_FILE=file run.sh"})
    void anyPasswordReachesTheServerOnlyAsAFile(String line) throws IOException {
        var password = new StringBuilder("sesame $(false) \\\nEND\n");
        new Random(line.hashCode()).ints(500, ' ', 127).forEach(password::appendCodePoint);
        String said = run("printf '%s\\n' \"$1\" >file; " + line + "; cmp file received", password)
                .requireSuccess();
        assertFalse(said.contains("sesame"), said);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            run.sh                                               | Set ETCD_ROOT_PASSWORD
            ALLOW_NONE_AUTHENTICATION=no etcd                    | Set ETCD_ROOT_PASSWORD
            ETCD_ROOT_PASSWORD=sesame etcd --config-file c       | Set root-password-file in c
            mount_config; ETCD_ROOT_PASSWORD=sesame run.sh       | Set root-password-file in opt
            mount_config; etcd                                   | Name it in ETCD_CONFIG_FILE
            ETCD_CFG_CLIENT_CERT_AUTH=true etcd                  | ETCD_CFG_CLIENT_CERT_AUTH has no
            ETCD_CERT_FILE_FILE=f etcd                           | Set ETCD_CERT_FILE instead
            """)
    void neverDropsAProtection(String line, String advice) throws IOException {
        assertRefused(line, advice);
        assertRefused("kvd_data default.etcd; kvd_data $volume; " + line, advice);
    }

    @Test
    void leavesAMissingPasswordFileToTheServerOverOwnData() throws IOException {
        assertTrue(run("kvd_data default.etcd; ETCD_ROOT_PASSWORD_FILE=missing etcd")
                .requireSuccess().contains("ETCD_ROOT_PASSWORD_FILE=missing"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ETCD_ROOT_PASSWORD_FILE=missing run.sh               | Mount it
            ETCD_ROOT_PASSWORD_FILE=bin etcd                     | Mount it
            touch empty; ETCD_ROOT_PASSWORD_FILE=empty run.sh    | Mount it
            ETCD_DISASTER_RECOVERY=yes etcd                      | ETCD_BACKUP_URL
            mkdir -p bitnami/etcd; etcd                          | --target bitnami
            """)
    void refusesToFoundOrConvertButOnlyWarnsOverOwnData(String line, String advice)
            throws IOException {
        assertRefused(line, advice);
        assertRefused("etcd_data default.etcd; etcd_data $volume; " + line, advice);
        CommandResult own = run("kvd_data default.etcd; kvd_data $volume; " + line);
        assertFalse(own.requireSuccess().contains("sesame"), own::output);
        assertTrue(own.out().startsWith("started") && own.err().contains(advice), own::output);
    }

    @Test
    void beginsNoEmptyStoreInPlaceOfData() throws IOException {
        assertRefused("ETCD_START_FROM_SNAPSHOT=yes etcd", "snapshot restore");
        assertRefused("etcd_data $volume; etcd --data-dir other", "--target bitnami");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ETCD_NAME=m etcd", "etcd -name m", "etcd --data-dir=m.etcd",
        "ETCD_DATA_DIR=m.etcd etcd", "echo 'name: m # name: x' >c; etcd --config-file=c --name x",
        "echo '{\"name\": \"x\", \"data-dir\": \"m.etcd\"}' >c; ETCD_CONFIG_FILE=c etcd"})
    void findsOwnDataAndLeavesItWhereItIs(String line) throws IOException {
        CommandResult result = run(
                "kvd_data m.etcd; etcd_data $volume; export ETCD_DISASTER_RECOVERY=yes; " + line);
        result.requireSuccess();
        assertFalse(result.out().contains("bitnami/etcd"), result::output);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            run.sh                                             | LISTEN_CLIENT_URLS=http://0.0.0.0
            entrypoint.sh etcd                                 | DATA_DIR=bitnami/etcd/data
            ETCD_DATA_DIR=d run.sh                             | DATA_DIR=bitnami/etcd/data
            mkdir -p d $volume; ETCD_DATA_DIR=d run.sh         | DATA_DIR=d
            mkdir d; etcd_data $volume; ETCD_DATA_DIR=d run.sh | DATA_DIR=bitnami/etcd/data
            echo true >f; ETCD_AUTO_TLS_FILE=f run.sh          | AUTO_TLS=true
            ETCD_INITIAL_CLUSTER=a,b run.sh                    | =a=https://a:7,b=https://b:7
            etcd_data $volume; ETCD_START_FROM_SNAPSHOT=1 run.sh | started
            ETCD_CFG_NAME= etcd                                | started
            ETCD_CFG_NAME=m etcd --version                     | started --version
            ETCD_CFG_NAME=m etcd gateway start                 | started gateway
            healthcheck.sh                                     | http://127.0.0.1:2379/health
            touch f; ETCD_TRUSTED_CA_FILE=f healthcheck.sh     | --cacert f
            touch c; ETCD_CERT_FILE=c ETCD_KEY_FILE=k healthcheck.sh | --cert c --key k
            touch c; ETCD_CLIENT_CERT_FILE=c ETCD_CLIENT_KEY_FILE=k healthcheck.sh | c --key k
            """)
    void translatesSettings(String line, String expected) throws IOException {
        CommandResult result = run("export ALLOW_NONE_AUTHENTICATION=yes"
                + " ETCD_INITIAL_ADVERTISE_PEER_URLS=https://a:7; " + line);
        assertEquals("", result.err());
        assertTrue(result.out().contains(expected), result::output);
    }

    @Test
    void setsNoVariableBesideItsFlag() throws IOException {
        String said = run("entrypoint.sh etcd --data-dir d -listen-client-urls=a"
                + " --advertise-client-urls b").requireSuccess();
        assertFalse(said.contains("ETCD_"), said);
    }

    @Test
    void logsTheEndOfTheSetupOnceTheClientPortListens() throws IOException {
        String log = run("""
                mkdir -p proc/net
                cat >bin/kvd <<'END'
                #!/bin/sh
                echo '0: 00000000:094B 00000000:0000 0A' >proc/net/tcp
                sleep 0.5 # another port must not bring the line
                echo listening
                echo '0: 00000000:0FA1 00000000:0000 0A' >proc/net/tcp6
                for try in $(seq 100); do grep -q finished log || sleep 0.1; done
                END
                export ALLOW_NONE_AUTHENTICATION=yes ETCD_LISTEN_CLIENT_URLS='http://[::1]:4001'
                entrypoint.sh run.sh >log
                cat log
                """).requireSuccess();
        assertEquals("listening\n** etcd setup finished! **", log.strip());
    }

    private void assertRefused(String line, String advice) throws IOException {
        CommandResult result = run(line);
        assertEquals(1, result.exitCode(), result::output);
        assertTrue(result.out().isEmpty() && result.err().contains(advice), result::output);
    }

    private CommandResult run(String line, Object... arguments) throws IOException {
        return ExternalCommand.script(FIXTURES + line).inDirectory(root).withoutEnv(".*")
                .withEnv("PATH", root.resolve("bin") + ":/usr/bin:/bin").run(arguments);
    }
}
