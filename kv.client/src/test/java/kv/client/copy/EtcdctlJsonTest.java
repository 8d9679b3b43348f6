package kv.client.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EtcdctlJsonTest {

    private static final String REVISIONS = "'create_revision':2,'mod_revision':2,'version':1";
    private static final String EMPTY = "{'key':'L2E='," + REVISIONS + "}";
    private static final String RED = "{'key':'L2Ji'," + REVISIONS + ",'value':'cmVk','lease':16}";
    private static final String WHOLE =
            "{'header':{'revision':3},'kvs':[" + EMPTY + "," + RED + "],'count':2}";
    private static final String BARE = "{'key':'L2Ji','value':'cmVk'}";

    private static List<String> read(String file, RecordEncoding... stated) throws IOException {
        return TestFiles.of(file, stated).reader().keys().map(pair -> pair.getKey().toStringUtf8()
                + "=" + pair.getValue().toStringUtf8() + " " + pair.getLease()).toList();
    }

    private static void assertRefused(String reason, String file) {
        String message = assertThrows(IOException.class, () -> read(file)).getMessage();
        assertTrue(message.contains(reason), message);
    }

    @ParameterizedTest
    @ValueSource(strings = {WHOLE, EMPTY + "\n" + RED, "[" + EMPTY + "," + RED + "]",
        "{'kvs':[" + EMPTY + "]}\n{'kvs':[" + RED + "]}"})
    void readsResponsesAndTheirRecords(String file) throws IOException {
        assertEquals(List.of("/a= 0", "/bb=red 16"), read(file));
    }

    @Test
    void recordsOfKvshStayText() throws IOException {
        assertEquals(List.of("L2Ji=cmVk 22"), read(RED.replace("16", "'16'")));
        assertEquals(List.of("L2Ji=cmVk 0"), read("{'kvsh_export':1}" + BARE));
        assertEquals(List.of("name=on 0", "L2Ji=cmVk 0"),
                read("{'key':'name','value':'on'}" + BARE));
    }

    @Test
    void aBinaryKeyAtTheStartDoesNotDecide() throws IOException {
        assertEquals(List.of("\0\0\1= 0", "/bb=red 16"), read(EMPTY.replace("L2E=", "AAAB") + RED));
    }

    @Test
    void aLockKeepsItsLeaseIfJqHasRoundedIt() throws IOException {
        String key = "job/694d81a1b2c3d4e5";
        String encoded = Base64.getEncoder().encodeToString(key.getBytes(StandardCharsets.UTF_8));
        assertEquals(List.of(key + "=red " + 0x694d81a1b2c3d4e5L), read(RED.replace("L2Ji", encoded)
                .replace(":16", ":" + BigDecimal.valueOf((double) 0x694d81a1b2c3d4e5L)
                        .toPlainString())));
    }

    @Test
    void theUserDecidesWhatIsAmbiguous() throws IOException {
        assertRefused("--base64", BARE);
        assertRefused("--base64", "{'key':'AAAAAAAB','value':'aGVsbG8='}");
        assertRefused("--base64", RED + "{'key':'a','value':'b'}");
        assertEquals(List.of("/bb=red 0"), read(BARE, RecordEncoding.BASE64));
        assertEquals(List.of("L2Ji=cmVk 0"), read(BARE, RecordEncoding.TEXT));
    }

    @Test
    void takesEmptyResponses() throws IOException {
        for (String none : List.of("{'header':{'revision':3}}", "{'header':{},'count':'0'}",
                "{'header':{},'kvs':[]}", "[]", "null\n")) {
            assertEquals(List.of(), read(none));
            assertEquals(List.of("/a= 0", "/bb=red 16"), read(none + WHOLE + none));
        }
        assertRefused("no field", "{'header':{},'count':2}");
    }

    @Test
    void refusesRecordsOfOtherToolsWhoseValueMayBeEncoded() throws IOException {
        for (String value : List.of("cmVk", "MQ==", "AAECAwQFBgcICQoLDA0O")) {
            for (String key : List.of("'app/db','index':0", "'config/shop/data','index':0",
                    "'/bb'," + REVISIONS)) {
                assertRefused("--base64-values", "{'key':'a/b','flags':0,'value':''}"
                        + "{'key':" + key + ",'value':'" + value + "'}");
            }
        }
        String consul = "{'key':'app/db','flags':0,'value':'cmVk'}";
        assertEquals(List.of("app/db=red 0"), read(consul.replace("value", "value_base64")));
        assertEquals(List.of("app/db=cmVk 0"), read(consul, RecordEncoding.TEXT));
    }

    @Test
    void refusesWhatIsIncomplete() {
        assertRefused("the file is empty", "");
        assertRefused("--keys-only", EMPTY + EMPTY);
        assertRefused("--limit", WHOLE.replace("'count'", "'more':true,'count'"));
        for (int end = 0; end < WHOLE.length(); end++) {
            String cut = WHOLE.substring(0, end);
            assertThrows(IOException.class, () -> read(cut), cut);
        }
    }

    @Test
    void damagedFilesAreReadOrRefused() {
        var random = new Random(5);
        for (int i = 0; i < 3_000; i++) {
            char[] file = (WHOLE + RED).toCharArray();
            file[random.nextInt(file.length)] = file[random.nextInt(file.length)];
            try {
                assertTrue(read(new String(file)).size() <= 3);
            } catch (IOException e) {
                assertTrue(e.getMessage().contains("line"), e.getMessage());
            }
        }
    }
}
