package kv.client.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.text.TextFileReader;
import kv.client.copy.ImportFile.TtlUse;
import kv.client.keys.MemoryKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExportTest {

    private static final CopyOptions DEFAULT = new CopyOptions(false, false, 128);
    private static final String FILE = """
            {"kvsh_export":2,"prefix":"a/","revision":3,"cluster":"7"}
            {"lease":"1f","ttl":60}
            {"key":"a/1","lease":"1f","value":"x"}
            {"lease":"20","ttl":0}
            {"key":"a/2","lease":"20","value":"<\\"y\\">"}
            {"key":"a/3","value_base64":"/wA="}
            {"key":"a/4","value_lines":[
              "port: 80",
              ""]}
            {"key":"a/5","value_json":{"a":[1.0,null],"b":"<é>"}}
            {"key":"a/6","value":"{\\"a\\": 1}"}
            {"end":true}
            """;
    /// An export of `a` and `b`, to which a user has added two keys.
    private static final String EDITED = "{'kvsh_export':1,'revision':2,'cluster':'7'}"
            + "{'key':'a','value':'edited'}{'lease':'1f','ttl':60}"
            + "{'key':'b','lease':'1f','value':'2'}{'key':'c','value':'3'}{'key':'d','value':'4'}";

    private final MemoryKeys keys = new MemoryKeys();
    private final TreeMap<Long, Long> granted = new TreeMap<>();
    private final List<String> outcomes = new ArrayList<>();

    private final Leases leases = new Leases() {
        @Override
        public long ttl(long id) {
            return id == 0x1f ? 60 : id == 0x20 ? 0 : UNKNOWN;
        }

        @Override
        public long grant(long id, long ttl) {
            long chosen = id == 0 ? 100 + granted.size() : id;
            granted.put(chosen, ttl);
            return chosen;
        }
    };

    private static KeyValue pair(String key, ByteString value, long lease) {
        return KeyValue.newBuilder().setKey(ByteString.copyFromUtf8(key)).setValue(value)
                .setLease(lease).build();
    }

    private Import importer(CopyOptions options, boolean permanent) {
        return new Import(keys, leases, options, permanent,
                (outcome, key) -> outcomes.add(outcome + " " + key.toStringUtf8()));
    }

    private void load(String file, CopyOptions options) throws IOException {
        importer(options, false).run(TestFiles.of(file));
    }

    private void update(String file, CopyOptions options) throws IOException {
        importer(options, false).update(TestFiles.of(file), keys);
    }

    @Test
    void writesTextThatPeopleCanCompare() throws IOException {
        StringBuilder text = new StringBuilder();
        Export export = new Export(text, leases::ttl);
        export.begin(ByteString.copyFromUtf8("a/"), 3, 7);
        export.add(pair("a/1", ByteString.copyFromUtf8("x"), 0x1f));
        export.add(pair("a/2", ByteString.copyFromUtf8("<\"y\">"), 0x20));
        export.add(pair("a/3", ByteString.copyFrom(new byte[] {-1, 0}), 0));
        export.add(pair("a/4", ByteString.copyFromUtf8("port: 80\n"), 0));
        export.add(pair("a/5", ByteString.copyFromUtf8("{\"a\":[1.0,null],\"b\":\"<é>\"}"), 0));
        export.add(pair("a/6", ByteString.copyFromUtf8("{\"a\": 1}"), 0));
        export.end();
        assertEquals(FILE, text.toString());
    }

    @Test
    void everyValueSurvives() throws IOException {
        Random random = new Random(17);
        List<KeyValue> pairs = new ArrayList<>();
        StringBuilder text = new StringBuilder();
        Export export = new Export(text, leases::ttl);
        export.begin(ByteString.EMPTY, 3, -7);
        for (int i = 0; i < 1_000; i++) {
            byte[] value = new byte[random.nextInt(6)];
            random.nextBytes(value);
            if (random.nextBoolean()) {
                for (int at = 0; at < value.length; at++) {
                    value[at] = (byte) "\n\r\t\0\"\\{}[]1,: a'".charAt(value[at] & 15);
                }
            }
            pairs.add(pair("k" + i, ByteString.copyFrom(value), 0));
            export.add(pairs.getLast());
        }
        export.end();
        ExportReader reader = new ExportReader(new StringReader(text.toString()));
        assertEquals(-7, reader.cluster());
        for (KeyValue pair : pairs) {
            assertEquals(pair, reader.next().orElseThrow());
        }
        assertFalse(reader.next().isPresent());
    }

    @Test
    void importsKeysWithTheirLeases() throws IOException {
        load(FILE, DEFAULT);
        assertEquals(List.of("EXPIRED a/2", "CREATED a/1", "CREATED a/3", "CREATED a/4",
                "CREATED a/5", "CREATED a/6"), outcomes);
        assertEquals("{\"a\":[1.0,null],\"b\":\"<é>\"}",
                keys.get("a/5").getValue().toStringUtf8());
        assertEquals(0x1f, keys.get("a/1").getLease());
        assertEquals("port: 80\n", keys.get("a/4").getValue().toStringUtf8());
        assertEquals(new TreeMap<>(java.util.Map.of(0x1fL, 60L)), granted);
    }

    @Test
    void keepsWhatHasChangedSinceTheExport() throws IOException {
        String file = """
                {"kvsh_export":1,"prefix":"","revision":2,"cluster":"7"}
                {"key":"a","value":"edited"}
                {"key":"b","value":"edited"}
                {"key":"c","value":"3"}""";
        keys.put("a=1", "b=2").put("b=later");
        update(file, new CopyOptions(false, true, 128));
        assertEquals(List.of("a=1", "b=later"), keys.texts());
        update(file, DEFAULT);
        assertEquals(List.of("a=edited", "b=later", "c=3"), keys.texts());
        update(file, DEFAULT);
        assertEquals(List.of("REPLACED a", "KEPT b", "CREATED c", "REPLACED a", "KEPT b",
                "CREATED c", "SAME a", "KEPT b", "SAME c"), outcomes);
        load(file, new CopyOptions(true, false, 128));
        assertEquals(List.of("a=edited", "b=edited", "c=3"), keys.texts());
    }

    @Test
    void anUpdateBringsBackNeitherADeletedKeyNorItsLease() throws IOException {
        keys.put("a=1", "b=2").delete("b");
        keys.beforeTransaction(2, () -> keys.put("d=theirs").delete("d"));
        update(EDITED, DEFAULT);
        assertEquals(List.of("REPLACED a", "DELETED b", "CREATED c", "DELETED d"), outcomes);
        assertEquals(List.of("a=edited", "c=3"), keys.texts());
        assertEquals(0, granted.size());
    }

    @Test
    void anUpdateCreatesNoKeyIfACompactionHidesTheDeletions() throws IOException {
        keys.put("a=1", "b=2").delete("b").put("x=1").compactChanges();
        update(EDITED, DEFAULT);
        assertEquals(List.of("REPLACED a", "UNKNOWN b", "UNKNOWN c", "UNKNOWN d"), outcomes);
        assertEquals(List.of("a=edited", "x=1"), keys.texts());
    }

    @Test
    void anUpdateNeedsAnExportOfThisCluster() {
        keys.put("x=1");
        for (String foreign : List.of(EDITED.replace("'7'", "'8'"), EDITED.replace(":2,", ":9,"),
                "{'key':'a','value':'1'}")) {
            assertThrows(IOException.class, () -> update(foreign, DEFAULT));
        }
        assertEquals(List.of("x=1"), keys.texts());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theKeyOfALockIsLeftOutWhetherOrNotItsLeaseLives(boolean permanent) throws IOException {
        importer(DEFAULT, permanent).run(TestFiles.of("{'lease':'1f','ttl':60}"
                + "{'key':'job/1f','lease':'1f','value':''}"
                + "{'key':'job/20','lease':'20','value':'','ttl':5}", TtlUse.APPLY));
        assertEquals(List.of("LOCK job/1f", "LOCK job/20"), outcomes);
        assertEquals(List.of(), keys.texts());
        assertEquals(0, granted.size());
    }

    @Test
    void keysWithATimeToLiveGetLeasesOnRequest() throws IOException {
        String file = "{'key':'a','value':'1','ttl':60}{'key':'b','value':'2','ttl':'1m'}"
                + "{'key':'c','value':'3','ttl':5}{'key':'d','value':'4','ttl':0}";
        importer(DEFAULT, false).run(TestFiles.of(file, TtlUse.APPLY));
        assertEquals(List.of(60L, 60L, 5L, 0L), Stream.of("a", "b", "c", "d")
                .map(key -> granted.getOrDefault(keys.get(key).getLease(), 0L)).toList());
        assertEquals(2, granted.size());

        outcomes.clear();
        importer(DEFAULT, false).run(TestFiles.of(file, TtlUse.APPLY));
        assertEquals(List.of("SAME a", "SAME b", "SAME c", "SAME d"), outcomes);
        assertThrows(IOException.class, () -> TestFiles.of(file.replace("1m", "x"), TtlUse.APPLY));
    }

    @Test
    void readsTheOutputOfGet() throws IOException {
        load("""
                {"key":"a","create_revision":2,"mod_revision":2,"version":1,"value":"1","lease":""}
                {"key":"a","value":"1"}
                {"key_base64":"/w==","value":""}
                """, DEFAULT);
        assertEquals(2, keys.texts().size());
    }

    @Test
    void errorsNameTheLine() {
        for (String damaged : List.of("{\"key\":\"a\",\"value\":\"1\"}\n{\"key\":\"b\"}\n",
                "{\"key\":\"a\",\"value\":\"1\"}\n{\"key\":\"b\",\"val",
                "{\"key\":\"a\",\"value\":\"1\"}\n[1]\n",
                "{\"key\":\"a\",\"value\":\"1\"}\n{\"key\":\"b\",\"value_base64\":\"?\"}\n")) {
            IOException error = assertThrows(IOException.class, () -> load(damaged, DEFAULT));
            assertEquals("line 2", error.getMessage().replaceFirst("(?s).*(line \\d).*", "$1"),
                    error.getMessage());
        }
        assertThrows(IOException.class, () -> load("", DEFAULT));
    }

    /// A damaged file causes an IOException or other keys, but no other exception.
    @Test
    void damagedFilesAreRefused() {
        Random random = new Random(17);
        for (int i = 0; i < 3_000; i++) {
            StringBuilder damaged = new StringBuilder(FILE);
            for (int n = random.nextInt(4); n >= 0; n--) {
                damaged.setCharAt(random.nextInt(damaged.length()),
                        "{}[]\",:x0\n".charAt(random.nextInt(10)));
            }
            try {
                ExportReader reader = new ExportReader(new StringReader(damaged.toString()));
                while (reader.next().isPresent()) {
                    // Only exceptions matter.
                }
            } catch (IOException expected) {
                assertFalse(expected.getMessage().isEmpty());
            }
        }
    }

    @Test
    void doesNotGuessWhatMalformedJsonMeans() {
        assertThrows(IOException.class,
                () -> load("{\"key\":\"a\",\"value_json\":[1,,2]}", DEFAULT));
    }

    @ParameterizedTest
    @ValueSource(ints = {254, 255, 256, 100_000})
    void deeplyNestedValuesSurvive(int depth) throws IOException {
        ByteString value = ByteString.copyFromUtf8("[".repeat(depth) + "]".repeat(depth));
        StringBuilder text = new StringBuilder();
        new Export(text, leases::ttl).add(pair("a", value, 0));
        load(text.toString(), DEFAULT);
        assertEquals(value, keys.get("a").getValue());
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void readsFilesAsWindowsSavesThem(String charset) throws IOException {
        byte[] file = "\uFEFF{\"key\":\"a\",\"value\":\"é😀\"}\r\n".getBytes(charset);
        assertEquals("é😀", saved(file).next().orElseThrow().getValue().toStringUtf8());
    }

    @Test
    void refusesOtherEncodings() {
        byte[] file = "\n{\"key\":\"a\",\"value\":\"é\"}".getBytes(StandardCharsets.ISO_8859_1);
        assertEquals(TextFileReader.INVALID_UTF8_MESSAGE + " (line 2)",
                assertThrows(IOException.class, () -> saved(file).next()).getMessage());
        byte[] unmarked = "{\"key\":\"a\",\"value\":\"b\"}".getBytes(StandardCharsets.UTF_16LE);
        assertEquals(TextFileReader.INVALID_UTF8_MESSAGE,
                assertThrows(IOException.class, () -> saved(unmarked).next()).getMessage());
    }

    private static ExportReader saved(byte[] file) throws IOException {
        return new ExportReader(TextFileReader.of(new ByteArrayInputStream(file)));
    }

    @Test
    void refusesAnExportThatIsCutAnywhere() {
        for (int length = 0; length < FILE.strip().length(); length++) {
            String cut = FILE.substring(0, length);
            assertThrows(IOException.class, () -> load(cut, DEFAULT), cut);
        }
    }

    @Test
    void refusesKeysAfterTheEndAndDeletions() {
        assertThrows(IOException.class,
                () -> load(FILE + "{\"key\":\"a/7\",\"value\":\"1\"}", DEFAULT));
        assertThrows(IOException.class,
                () -> load("{\"type\":\"DELETE\",\"key\":\"a\",\"value\":\"\"}", DEFAULT));
        assertEquals(List.of(), keys.texts());
    }

    @Test
    void doesNotCallALeaseEndedIfItsTimeIsUnknown() throws IOException {
        StringBuilder text = new StringBuilder();
        new Export(text, leases::ttl).add(pair("a", ByteString.EMPTY, 0x21));
        assertEquals("{\"key\":\"a\",\"lease\":\"21\",\"value\":\"\"}\n", text.toString());
    }
}
