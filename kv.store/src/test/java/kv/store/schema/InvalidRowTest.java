package kv.store.schema;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import kv.api.spi.storage.Table;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InvalidRowTest {

    /// Reads `#` and hexadecimal digits, `@` and a revision, or a text.
    private static byte[] bytes(String text) {
        if (text.startsWith("@")) {
            return RevisionKey.of(Long.parseLong(text.substring(1)), 0);
        }
        return text.startsWith("#") ? HexFormat.of().parseHex(text.substring(1))
                : text.getBytes(StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            KEY | @2 | #0a016b2e0176 | revision 2.0, key "k"): its value is not a | #0a016b2a0176
            KEY | @2 | #0a016b12021801 | a field has the wrong wire type | #0a016b10021801
            KEY | @2 | #0a016b2d7f000000 | a field has the wrong wire type |
            KEY | @2 | #0a056b | (table key, revision 2.0): its value is not a KeyValue |
            KEY | #01 | #0a016b | (table key, key 01): its key is not a revision |
            KEY | @-1 | #0a016b | its key is not a revision |
            LEASE | #0000000000000007 | #0807163c | key 0000000000000007): its value | #0807103c
            LEASE | #0000000000000007 | #080712021800 | the wrong wire type | #08071002
            LEASE | #0000000000000007 | #0806103c | another id than its key |
            ALARM | #08 | # | (table alarm, key 08): its key is not an alarm |
            AUTH | authEnabled | #02 | (table auth, key "authEnabled") |
            AUTH | authRevision | #01 | not a number |
            AUTH_USERS | ann | #0e | (table authUsers, key "ann") | #0a03616e6e
            AUTH_ROLES | #72ff | #0e | (table authRoles, key "r\\377") | #0a0272ff
            CLUSTER | clusterVersion | x.7.0 | not a version |
            CLUSTER | downgrade | {"enabled":{}} | not a downgrade |
            CLUSTER | kvdRulesIndex | #01 | not a number |
            CLUSTER | kvdUnmarkedLearners | a,z | not a list |
            CLUSTER | kvdRefusedLearner/1 | [] | not a member |
            MEMBERS | 7 | {"peerURLs":1} | (table members, key "7"): its value is not a member |
            MEMBERS | z | {} | not a member's id |
            MEMBERS_REMOVED | z | removed | (table members_removed, key "z") |
            META | consistent_index | #01 | (table meta, key "consistent_index") |
            META | term | #01 | not a number |
            META | confState | {"voters":["x"]} | not a configuration |
            META | storageVersion | # | not a version |
            META | scheduledCompactRev | #01 | not a revision |
            META | finishedCompactRev | #01 | not a revision |
            """)
    void isNamedAndRepairedIfPossible(
            Table table, String key, String value, String text, String repaired) {
        InvalidRow row = InvalidRow.of(table, bytes(key), bytes(value)).orElseThrow();

        assertTrue(row.describe().contains(text), row.describe());
        assertEquals(Optional.ofNullable(repaired),
                row.repairedValue().map(valid -> "#" + HexFormat.of().formatHex(valid)));
    }

    @ParameterizedTest
    @CsvSource({"KEY, @2, #", "KEY, @2, #2a01760a016b", "KEY, @2, #0a016b7801", "META, newer, x",
        "CLUSTER, kvdApplyRules, NEWER", "AUTH, authEnabled, #00"})
    void whatANewerReleaseMayWriteIsValid(Table table, String key, String value) {
        assertEquals(Optional.empty(), InvalidRow.of(table, bytes(key), bytes(value)));
    }

    @Test
    void namesCanBeLeftOut() {
        assertEquals("an invalid row (table key, revision 2.0): its value is not a KeyValue",
                InvalidRow.of(Table.KEY, bytes("@2"), bytes("#0a016b2e0176")).orElseThrow()
                        .describeWithoutNames());
        assertFalse(InvalidRow.of(Table.AUTH_USERS, bytes("ann"), bytes("#0e")).orElseThrow()
                .describeWithoutNames().contains("ann"));
    }
}
