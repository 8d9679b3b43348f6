package kv.member.consensus.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import kv.api.pb.etcdserverpb.AuthUserAddRequest;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RequestHeader;
import org.junit.jupiter.api.Test;

class CommandKindTest {

    private static InternalRaftRequest.Builder command() {
        return InternalRaftRequest.newBuilder().setHeader(RequestHeader.newBuilder().setID(-1));
    }

    @Test
    void everyFieldOfARaftRequestHasARow() {
        List<FieldDescriptor> commands = InternalRaftRequest.getDescriptor().getFields().stream()
                .filter(field -> !field.getName().equals("ID") && !field.getName().equals("header"))
                .toList();
        for (FieldDescriptor field : commands) {
            InternalRaftRequest.Builder command = command();
            command.setField(field, command.newBuilderForField(field).build());
            assertEquals(field.getName(),
                    CommandKind.of(command.build()).name().toLowerCase(Locale.ROOT));
        }
        assertEquals(Stream.of(CommandKind.values())
                .filter(kind -> kind != CommandKind.UNKNOWN && kind != CommandKind.REVISION_BUMP)
                .count(), commands.size());
    }

    @Test
    void operationsAreNamedAsInTheMetricsOfEtcd() {
        assertEquals("DeleteRange", CommandKind.DELETE_RANGE.operation());
        assertEquals("ClusterMemberAttrSet", CommandKind.CLUSTER_MEMBER_ATTR_SET.operation());
    }

    @Test
    void theLogContainsOnlyTheSizeOfAValue() {
        PutRequest put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("a\"b"))
                .setValue(ByteString.copyFromUtf8("secret")).setLease(7).build();
        assertEquals("header:<ID:18446744073709551615 > put:<key:\"a\\\"b\" value_size:6 lease:7>",
                CommandKind.PUT.text(command().setPut(put).build()));
    }

    @Test
    void theLogContainsNoPassword() {
        String text = CommandKind.AUTH_USER_ADD.text(command().setAuthUserAdd(
                AuthUserAddRequest.newBuilder().setName("root").setPassword("secret")).build());
        assertFalse(text.contains("secret"), text);
        assertEquals("header:<ID:18446744073709551615 > auth_user_add", text);
    }
}
