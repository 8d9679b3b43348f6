package kv.plugin.api.v2.tree;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class TreeTest {

    @Test
    void otherThreadsReadNoFileOfAHalfAppliedTransaction() {
        var tree = new Tree(3);
        Node file = Node.file("/a", Value.of("1"), 0, 4);
        tree.put(file);
        assertEquals(Optional.empty(), tree.readFile("/a", tree.index()));
        tree.advance(4);
        assertEquals(Optional.of(file), tree.readFile("/a", tree.index()));
        assertEquals(Optional.empty(), tree.readFile("", tree.index()));
    }
}
