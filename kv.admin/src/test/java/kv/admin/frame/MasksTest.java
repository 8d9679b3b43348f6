package kv.admin.frame;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MasksTest {

    @Test
    void aSpaceAfterACommaUnmasksNoKey() {
        Masks masks = Masks.of(List.of("/a/*, /b/*".split(",")));
        assertEquals(List.of("/a/1", "/b/1", " /b/1"), Stream.of("/a/1", "/b/1", " /b/1", "/c/1")
                .filter(key -> masks.hide(ByteString.copyFromUtf8(key))).toList());
    }
}
