package kv.member.cluster.version;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.api.pb.etcdserverpb.AlarmRequest;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.raftpb.ConfChange;
import org.junit.jupiter.api.Test;

class EntryFieldsTest {

    /// Whoever adds a field to a log entry has to find out how older members treat it.
    @Test
    void everyFieldOfAnEntryHasOneRow() {
        Set<String> fields = new TreeSet<>();
        collect(InternalRaftRequest.getDescriptor(), fields);
        collect(ConfChange.getDescriptor(), fields);

        assertEquals(List.copyOf(fields), EntryFields.ROWS.stream()
                .flatMap(row -> Stream.of(row.fields().split(" "))
                        .map(field -> row.message() + "." + field))
                .sorted().toList());
    }

    private static void collect(Descriptor message, Set<String> fields) {
        for (FieldDescriptor field : message.getFields()) {
            if (fields.add(message.getName() + "." + field.getName())
                    && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                collect(field.getMessageType(), fields);
            }
        }
    }

    @Test
    void everyDeviationConcernsAField() {
        assertEquals(Set.of(ApplyDeviation.values()), EntryFields.ROWS.stream()
                .flatMap(row -> row.deviations().stream()).collect(Collectors.toSet()));
    }

    @Test
    void everyRowNamesAKnownVersion() {
        for (EntryFields.Row row : EntryFields.ROWS) {
            assertTrue(EtcdVersions.ALL.contains(row.sinceVersion()), row.fields());
        }
    }

    @Test
    void everyRowIsMisreadByAllOlderVersionsAndByNoOther() {
        for (EntryFields.Row row : EntryFields.ROWS) {
            for (InternalRaftRequest command : examples(row)) {
                assertEquals(EtcdVersions.ALL.stream()
                        .filter(version -> version.compareTo(row.sinceVersion()) < 0).toList(),
                        EtcdVersions.ALL.stream().filter(
                                version -> EntryFields.misreadRows(command, version).contains(row))
                                .toList(), row.message() + ": " + row.fields());
            }
        }
    }

    /// Commands that use the fields of a row. A new row for a recent version needs an example here.
    private static List<InternalRaftRequest> examples(EntryFields.Row row) {
        return switch (row.message()) {
            case "InternalRaftRequest" ->
                    Stream.of(row.fields().split(" ")).map(EntryFieldsTest::command).toList();
            case "AlarmRequest" -> List.of(InternalRaftRequest.newBuilder().setAlarm(
                    AlarmRequest.newBuilder().setAction(AlarmRequest.AlarmAction.ACTIVATE))
                    .build());
            case "AuthUserAddRequest" -> List.of(command("auth_user_add"));
            case "AuthUserChangePasswordRequest" -> List.of(command("auth_user_change_password"));
            case "AuthRoleGrantPermissionRequest" -> List.of(command("auth_role_grant_permission"));
            default -> {
                assertEquals(EtcdVersions.OLDEST, row.sinceVersion(),
                        "no example: " + row.fields());
                yield List.of(InternalRaftRequest.getDefaultInstance());
            }
        };
    }

    private static InternalRaftRequest command(String name) {
        FieldDescriptor field = InternalRaftRequest.getDescriptor().findFieldByName(name);
        InternalRaftRequest.Builder command = InternalRaftRequest.newBuilder();
        return command.setField(field, command.getField(field)).build();
    }
}
