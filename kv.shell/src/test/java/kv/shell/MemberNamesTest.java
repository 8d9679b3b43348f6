package kv.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;

import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.Member;
import kv.api.pb.etcdserverpb.MemberListRequest;
import kv.api.pb.etcdserverpb.MemberListResponse;
import kv.api.pb.etcdserverpb.MemberRemoveRequest;
import kv.shell.command.Kvsh;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Which member an argument selects.
@Timeout(60)
class MemberNamesTest {

    private final TestShell shell = new TestShell();

    @BeforeEach
    void listMembers() {
        shell.source = Kvsh.Source.SCRIPT;
        shell.responses.put(MemberListRequest.class, MemberListResponse.newBuilder()
                .addMembers(Member.newBuilder().setID(1).setName("db1"))
                .addMembers(Member.newBuilder().setID(2).setName("a"))
                .addMembers(Member.newBuilder().setID(0xa)).build());
    }

    @ParameterizedTest
    @CsvSource({"db1, 1", "DB1, 0xdb1", "a, 0xa", "2, 2", "db2, 0xdb2"})
    void aNameWinsUnlessAMemberHasThatId(String argument, long id) {
        assertEquals(0, shell.run("member remove " + argument));
        assertEquals(id, shell.sent(MemberRemoveRequest.class).getFirst().getID());
    }

    @ParameterizedTest
    @ValueSource(strings = {"member remove m1", "member remove ''", "move-leader m1"})
    void aMistypedNameGetsTheNamesThatExist(String command) {
        assertEquals(128, shell.run(command));
        shell.assertPrinted("The members are db1 (1), a (2), a.");
    }

    @Test
    void anIdNeedsNoListButCtrlCEndsTheCommand() {
        shell.responses.put(MemberListRequest.class, new KvException(ErrorCode.PERMISSION_DENIED));
        assertEquals(0, shell.run("member remove 2"));
        shell.responses.put(MemberListRequest.class, new KvException(StatusCode.CANCELED, "ended"));
        assertEquals(1, shell.run("member remove 2"));
        assertEquals(1, shell.sent(MemberRemoveRequest.class).size());
    }
}
