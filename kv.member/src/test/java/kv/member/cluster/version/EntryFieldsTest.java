package kv.member.cluster.version;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.raftpb.ConfChange;
import org.junit.jupiter.api.Test;

class EntryFieldsTest {

    /// Whoever adds a field has to find out what older members make of it.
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
        assertEquals(Set.of(Deviation.values()), EntryFields.ROWS.stream()
                .flatMap(row -> row.deviations().stream()).collect(Collectors.toSet()));
    }

    @Test
    void eachRecentCommandIsMisreadUpToItsVersion() {
        for (EntryFields.Row row : EntryFields.ROWS) {
            if (row.message().equals("InternalRaftRequest")) {
                Stream.of(row.fields().split(" ")).forEach(field -> checkCommand(row, field));
            }
        }
    }

    private static void checkCommand(EntryFields.Row row, String name) {
        FieldDescriptor field = InternalRaftRequest.getDescriptor().findFieldByName(name);
        InternalRaftRequest.Builder command = InternalRaftRequest.newBuilder();
        command.setField(field, command.getField(field));
        assertEquals(!row.since().equals(EntryFields.ETCD_34),
                EntryFields.misread(command, EntryFields.ETCD_34).contains(row), name);
        assertEquals(false, EntryFields.misread(command, row.since()).contains(row), name);
    }
}
