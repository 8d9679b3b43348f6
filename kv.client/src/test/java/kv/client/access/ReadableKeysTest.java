package kv.client.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.client.keys.KeyRange;
import kv.client.keys.KeySpace;
import kv.client.keys.Levels;
import kv.client.keys.MemoryKeys;
import kv.client.keys.Separator;
import org.junit.jupiter.api.Test;

class ReadableKeysTest implements KeySpace {

    private static final List<KeyRange> RIGHTS = List.of(prefix("/team/a/"), prefix("/team/a/x/"),
            KeyRange.key(ByteString.copyFromUtf8("/motd")), prefix("/team/c/"));

    private final MemoryKeys all = new MemoryKeys().put("/motd=", "/motd2=", "/secret/a=",
            "/team/a/1=", "/team/a/x/2=", "/team/b/1=", "/team/c/1=", "/zoo=");
    private final ReadableKeys keys = new ReadableKeys(this, () -> RIGHTS);

    private static KeyRange prefix(String text) {
        return KeyRange.prefix(ByteString.copyFromUtf8(text));
    }

    @Override
    public RangeResponse range(RangeRequest request) {
        if (!new KeyRange(request.getKey(), request.getRangeEnd()).isCovered(RIGHTS)) {
            throw new KvException(ErrorCode.PERMISSION_DENIED);
        }
        return all.range(request);
    }

    @Override
    public TxnResponse txn(TxnRequest request) {
        return all.txn(request);
    }

    private List<String> list(String folder) {
        List<String> names = new ArrayList<>();
        new Levels(keys, ByteString.copyFromUtf8(folder), Separator.SLASH, 0)
                .forEachRemaining(level -> names.add(level.name().toStringUtf8()));
        return names;
    }

    @Test
    void listsTheFoldersThatLeadToTheUsersKeys() {
        assertEquals(List.of("/motd", "/team/"), list(""));
        assertEquals(List.of("/team/a/", "/team/c/"), list("/team/"));
    }

    @Test
    void limitsAndCountsAcrossPermissions() {
        RangeResponse page = keys.range(prefix("").request().setLimit(3).build());

        assertEquals(List.of(3, 4L, true),
                List.of(page.getKvsCount(), page.getCount(), page.getMore()));
    }

    @Test
    void aFolderWithoutAnyPermissionIsRefusedAndNotEmpty() {
        assertThrows(KvException.class, () -> list("/secret/"));
    }
}
