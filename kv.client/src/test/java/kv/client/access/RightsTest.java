package kv.client.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Map;
import kv.api.pb.authpb.Permission;
import kv.api.pb.authpb.Permission.Type;
import kv.client.keys.KeyRange;
import org.junit.jupiter.api.Test;

class RightsTest {

    private static final Map<String, List<Permission>> ROLES = Map.of(
            "reader", List.of(permission(Type.READ, "/a/", "/a0")),
            "clerk", List.of(permission(Type.WRITE, "/a/b", ""),
                    permission(Type.READWRITE, "/c", "")));

    private static Permission permission(Type type, String key, String end) {
        return Permission.newBuilder().setPermType(type).setKey(ByteString.copyFromUtf8(key))
                .setRangeEnd(ByteString.copyFromUtf8(end)).build();
    }

    private static void assertRights(String expected, KeyRange keys) {
        Rights rights = Rights.of(ROLES, keys);
        assertEquals(expected, (rights.read() ? "r" : "-") + (rights.write() ? "w" : "-")
                + rights.grants().size());
    }

    private static KeyRange key(String key) {
        return KeyRange.key(ByteString.copyFromUtf8(key));
    }

    @Test
    void addsThePermissionsOfAllRoles() {
        assertRights("rw2", key("/a/b"));
        assertRights("r-1", key("/a/x"));
        assertRights("rw1", key("/c"));
        assertRights("--0", key("/d"));
        assertRights("r-2", KeyRange.prefix(ByteString.copyFromUtf8("/a/")));
        assertRights("--3", KeyRange.prefix(ByteString.copyFromUtf8("/")));
    }

    @Test
    void theRoleRootAllowsEverything() {
        Rights rights = Rights.of(Map.of(Rights.ROOT, List.of()), key("/d"));
        assertEquals(new Rights(true, true, List.of(), true), rights);
    }
}
