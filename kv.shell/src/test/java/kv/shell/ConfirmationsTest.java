package kv.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kv.api.pb.etcdserverpb.AlarmMember;
import kv.api.pb.etcdserverpb.AlarmRequest;
import kv.api.pb.etcdserverpb.AlarmResponse;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveRequest;
import kv.api.pb.etcdserverpb.Member;
import kv.api.pb.etcdserverpb.MemberListRequest;
import kv.api.pb.etcdserverpb.MemberListResponse;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.ResponseOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.shell.command.Kvsh;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What the interactive shell asks or checks before a command can do harm.
@Timeout(60)
class ConfirmationsTest {

    private final TestShell shell = new TestShell();

    @TempDir
    private Path directory;

    @Test
    void anImportDoesNotChooseBetweenKeepingAndUndoingLaterChanges() {
        assertEquals(128, shell.run("import keys.json --update --overwrite"));
        shell.assertPrinted("use either --update");
        assertEquals(List.of(), shell.sentRequests);
    }

    @Test
    void aCommandDoesNotRunIfItsFileCannotBeOpened() {
        for (String redirection : List.of("> %s", ">>%s; cat", "2>/dev/null >%s")) {
            assertNotEquals(0,
                    shell.run("put a 1 " + redirection.formatted(directory.resolve("no/f"))));
        }
        assertEquals(List.of(), shell.sentRequests);
        shell.assertPrinted("no/f");
        shell.assertPrinted("the command was not run");
    }

    @Test
    void asksBeforeTheSystemRunsACommandThatKvshHasToo() {
        String line = "put a 1 > %s/f; mv %<s/f %<s/g".formatted(directory);
        assertEquals(5, shell.run(line));
        assertEquals(List.of(), shell.sentRequests);
        shell.answer = "yes";
        assertEquals(0, shell.run(line));
        assertTrue(Files.exists(directory.resolve("g")));
        assertEquals(2, shell.questions.size());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            auth enable                      | AuthEnable      | Turn authentication on?
            auth disable                     | AuthDisable     | Turn authentication off?
            user delete ann                  | UserDelete      | Delete the user ann?
            user delete $'a\\x1b%s'          | UserDelete      | Delete the user a\\x1b%s?
            user grant-role ann root         | GrantRole       | the role root to ann?
            user revoke-role ann app         | RevokeRole      | the role app from ann?
            role delete app                  | RoleDelete      | Delete the role app?
            role grant-permission app read "" --prefix | Grant | app the permission read for all
            role revoke-permission app a/ --prefix     | Revoke | with a/ from the role app?
            member add m --peer-urls u       | MemberAdd       | The cluster stops until
            member add m --peer-urls u --learner | MemberAdd   | Add m as a learner?
            member remove 1f                 | MemberRemove    | Remove 1f from the cluster?
            member update 1f --peer-urls u   | MemberUpdate    | of 1f to u?
            downgrade enable 3.6             | Downgrade       | to 3.6?
            defrag --endpoints a:1           | Defragment      | of a:1?
            compact 7                        | Compaction      | before revision 7?
            lease revoke 1f                  | LeaseRevoke     | and delete 1 key
            del /f/ --prefix                 | DeleteRange     | Delete 2 keys
            """)
    void onlyTheInteractiveShellAsksBeforeAGraveAction(
            String command, String request, String question) {
        assertEquals(5, shell.run(command), shell::printed);
        assertTrue(shell.questions.getFirst().contains(question), shell.questions::toString);
        assertEquals(0, sentCount(request));

        shell.answer = "yes";
        assertEquals(0, shell.run(command + "; " + command + " --yes; " + command));
        for (Kvsh.Source source : List.of(Kvsh.Source.COMMAND_LINE, Kvsh.Source.SCRIPT)) {
            shell.source = source;
            assertEquals(0, shell.run(command));
        }
        assertEquals(3, shell.questions.size());
        assertEquals(5, sentCount(request));
    }

    @ParameterizedTest
    @ValueSource(strings = {"add a --learner --peer-urls http://a:1",
        "update 1 --peer-urls https://a:1,HTTP://a:2"})
    void aPeerWithoutTlsInASecureClusterNeedsForce(String change) {
        shell.responses.put(MemberListRequest.class, MemberListResponse.newBuilder()
                .addMembers(Member.newBuilder().setID(1).addPeerURLs("https://b:1")).build());
        for (Kvsh.Source source : Kvsh.Source.values()) {
            shell.source = source;
            assertEquals(128, shell.run("member " + change + " --yes"));
        }
        shell.assertPrinted("give a peer URL with https://. --force");
        assertEquals(0, sentCount("MemberAdd") + sentCount("MemberUpdate"));

        assertEquals(0, shell.run("member " + change + " --yes --force"));
        assertEquals(1, sentCount("MemberAdd") + sentCount("MemberUpdate"));
    }

    private long sentCount(String request) {
        return shell.sentRequests.stream()
                .filter(sent -> sent.getClass().getSimpleName().contains(request)).count();
    }

    @Test
    void asksBeforeAQuotaIsRemoved() {
        assertEquals(5, shell.run("quota remove /a/"));
        assertTrue(shell.questions.getFirst().contains("Remove the quota of /a/?"));
        assertEquals(List.of(), shell.sentRequests);
        shell.run("quota remove /a/ --yes");
        assertEquals(1, shell.questions.size());
        assertNotEquals(List.of(), shell.sentRequests);
    }

    @Test
    void ordinaryChangesDoNotAsk() {
        assertEquals(0, shell.run("user grant-role ann app; del a; alarm disarm;"
                + " role grant-permission app read a/ --prefix"));
        assertEquals(List.of(), shell.questions);
    }

    @Test
    void asksBeforeAlarmsAreCleared() {
        shell.responses.put(AlarmRequest.class,
                AlarmResponse.newBuilder().addAlarms(AlarmMember.getDefaultInstance()).build());
        assertEquals(5, shell.run("alarm disarm"));
        assertEquals(List.of(AlarmRequest.getDefaultInstance()), shell.sentRequests);
        assertEquals(0, shell.run("alarm disarm --yes"));
    }

    @Test
    void asksBeforeATransactionDeletesARange() throws IOException {
        shell.responses.put(TxnRequest.class, TxnResponse.newBuilder().setSucceeded(true)
                .addResponses(ResponseOp.newBuilder()
                        .setResponseRange(RangeResponse.newBuilder().setCount(9))).build());
        Path file = Files.writeString(directory.resolve("txn"), "\ndel /f/ --prefix\n\n\nyes\n");
        assertEquals(5, shell.run("txn < " + file));
        assertTrue(shell.questions.getFirst().startsWith("Delete 9 keys"));
        assertEquals(0, shell.run("txn --yes < " + file));
        assertEquals(List.of(false, true), shell.sent(TxnRequest.class).stream()
                .map(txn -> txn.getSuccess(0).hasRequestDeleteRange()).toList());
    }

    @Test
    void asksBeforeHistoryOrLeasedKeysAreRemoved() {
        assertEquals(5, shell.run("compact 7; lease revoke 1f"));
        assertEquals(List.of(LeaseTimeToLiveRequest.class),
                shell.sentRequests.stream().map(Object::getClass).toList());
        assertEquals("Revoke the lease and delete 1 key: \"b\\xff\"? (yes/no) ",
                shell.questions.get(1));
        assertEquals(0, shell.run("compact 7 --yes"));
        assertEquals(2, shell.questions.size());
    }
}
