package kv.client.copy;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Files of other tools are read rightly, or get a warning or a refusal.
class ForeignFilesTest {

    /// The key is valid base64 too.
    private static final String CONSUL =
            "{'key':'config/shop/data','flags':0,'value':'cG9ydDogODA='}";
    private static final String UNDECODED =
            "The records have Consul's fields, but their values are taken as text, not as base64.";

    /// Returns the keys with their values, and then the warnings.
    private static List<String> read(String file, RecordEncoding... stated) throws IOException {
        ImportFile checked = TestFiles.of(file, stated);
        return Stream.concat(checked.reader().keys().map(pair -> pair.getKey().toStringUtf8() + "="
                + pair.getValue().toStringUtf8()), checked.warnings().stream()).toList();
    }

    private static String refusal(String file, RecordEncoding... stated) {
        return assertThrows(IOException.class, () -> read(file, stated)).getMessage();
    }

    @Test
    void readsAnExportOfConsul() throws IOException {
        assertEquals(List.of("config/=", "config/shop/data=port: 80", "n=ab\n", "z=\0\0\0"),
                read("[{'key':'config/','flags':0,'value':''}," + CONSUL
                        + ",{'key':'n','flags':0,'value':'YWIK'}"
                        + ",{'key':'z','flags':0,'value':'AAAA'}]"));
        assertEquals(List.of("n=ab\n"), read("{'key':'n','flags':0,'value':'YWIK'}"));
        assertEquals(List.of("de=ä\n", "config/shop/data=port: 80"),
                read("{'key':'de','flags':0,'value':'w6QK'}" + CONSUL));
        assertEquals(List.of("a=1", "The field \"flags\" (line 1) is ignored.",
                        "The field \"namespace\" (line 1) is ignored."),
                read("{'key':'a','flags':42,'value':'MQ==','namespace':'shop'}"));
    }

    @Test
    void aBinaryValueAtTheStartDoesNotDecide() throws IOException {
        assertEquals(List.of("a=\1\2\3", "config/shop/data=port: 80"),
                read("{'key':'a','flags':0,'value':'AQID'}" + CONSUL));
    }

    private static String withValues(String values) {
        return Stream.of(values.split(" ")).map(value -> "{'key':'a','value':'" + value + "'}\n")
                .collect(Collectors.joining());
    }

    @ParameterizedTest
    @ValueSource(strings = {"ZGIuaW50ZXJuYWw=", "cmVk", "AQID MQ==", "true /w==", "MQ== Mg== M!==",
        "ZGIuaW50\\nZXJuYWw=\\n"})
    void theUserDecidesAboutValuesThatLookLikeBase64(String values) throws IOException {
        String file = withValues(values);
        assertTrue(refusal(file).matches(".*line.*--base64-values.*--base64 .*--base64=false.*"));
        assertEquals("a=" + values.split(" ")[0].replace("\\n", "\n"),
                read(file, RecordEncoding.TEXT).getFirst());
    }

    @ParameterizedTest
    @ValueSource(strings = {"true", "postgres 8080 prod", "MQ== db.internal", "/usr/local/bin/x",
        "0123456789abcdef0123456789abcdef"})
    void wordsAreTextAlthoughTheyAreValidBase64(String values) throws IOException {
        assertEquals(Stream.of(values.split(" ")).map("a="::concat).toList(),
                read(withValues(values)));
    }

    @Test
    void decodesOnlyTheValuesOnRequest() throws IOException {
        assertEquals(List.of("a=1", "a=db.internal", "b=2"), read(withValues(
                "MQ== ZGIuaW50\\nZXJuYWw=") + "{'key':'b','value_base64':'Mg=='}",
                RecordEncoding.BASE64_VALUES));
        assertEquals("a value is not base64 (line 2)",
                refusal(withValues("MQ== on"), RecordEncoding.BASE64_VALUES));
    }

    @ParameterizedTest
    @ValueSource(strings = {"'ttl':600", "'TTL':'10m'", "'ttl_seconds':600", "'ttl':-1"})
    void theUserDecidesAboutATimeToLive(String field) {
        assertTrue(refusal("{'key':'a','value':'1'}\n{'key':'b','value':'2'," + field + "}")
                .matches(".*line 2.*--apply-ttl.*--no-leases.*"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'key':'c/b','value':'1'}{'key':'c/a','value':'1'} |       | c/   | c/
            {'key':'c/a','value':'1'}{'key':'d','value':'1'}   |       | ``   | ``
            {'key':'c/a','value':'1'}{'key':'d','value':'1'}   | c     | c/   | c/
            {'key':'cd','value':'1'}                           | c     | c    | c
            {'key':'a','value':'1'}                            | copy/ | ``   | copy/
            {'kvsh_export':1,'revision':2}{'key':'c/a','value':'1'}  | | ``   | ``
            {'kvsh_export':1,'prefix':'c/'}{'key':'c/a','value':'1'} | d | c/ | d/
            """)
    void aFileIsComparedWithTheKeysThatItStandsFor(
            String json, String typed, String inFile, String inCluster) throws IOException {
        ImportFile file = TestFiles.of(json);
        FileMatch match =
                typed == null ? FileMatch.of(file) : FileMatch.of(file, copyFromUtf8(typed));
        assertEquals(new FileMatch(copyFromUtf8(inFile), copyFromUtf8(inCluster)), match);
        assertTrue(file.sortedKeys(match.inFile()).next().getKey().toStringUtf8()
                .matches("c/a|cd|a"));
    }

    @Test
    void neverMisreadsConsulsFieldsInSilence() throws IOException {
        String plain = "{'key':'a','flags':0,'value':'port: 80'}";
        assertEquals(List.of("a=port: 80", UNDECODED), read(plain));
        assertEquals(List.of("config/shop/data=cG9ydDogODA="), read(CONSUL, RecordEncoding.TEXT));
        assertTrue(read("{'key':'db/user','flags':0,'value':'postgres'}").getLast()
                .contains("--base64=false"));
        assertEquals(List.of("db/user=postgres"), read("{'key':'db/user','value':'postgres'}"));
        assertTrue(refusal(CONSUL, RecordEncoding.BASE64).contains("without --base64"));
        for (String mixed : List.of(CONSUL + plain, plain + CONSUL, CONSUL + "{'key':'name'}",
                CONSUL + "{'key':'name','value':'true'}")) {
            assertTrue(refusal(mixed).contains("--base64-values"), mixed);
        }
    }

    @Test
    void warnsOnceOfEachFieldThatItDoesNotApply() throws IOException {
        assertEquals(List.of("/a=1", "/b=2", "/c=3",
                        "The field \"note\" (line 2) is ignored.",
                        "The field \"value_base64\" (line 3) is ignored.",
                        "The field \"more\" (line 4) is ignored."),
                read("""
                        {'key':'/a','value':'1','ttl':0,'dir':false,'version':3,'lease':''}
                        {'key':'/b','value':'2','note':600}
                        {'key':'/c','value':'3','note':600,'value_base64':'NA=='}
                        {'end':true,'more':{'key':'/d'}}"""));
        assertEquals(List.of("/a=1", "The field \"users\" (line 1) is ignored.",
                        "The field \"roles\" (line 1) is ignored."),
                read("{'users':[1],'kvs':[{'key':'L2E=','value':'MQ=='}],'count':1,'roles':[1]}"));
    }

    @Test
    void theWarningsAreBounded() throws IOException {
        List<String> lines = read(IntStream.range(0, 1_000)
                .mapToObj(i -> ",'" + i + "x".repeat(1_000) + "':1")
                .collect(Collectors.joining("", "{'key':'/a','value':'1'", "}")));
        assertEquals("Further fields are ignored too.", lines.getLast());
        assertTrue(lines.toString().length() < 1_000, lines.toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'ttl':60,'db':{'host':'a'}}              | but begins with "ttl"
            {'end':'2027-01-01','db':{'host':'a'}}    | but begins with "end"
            {'end':true,'db':{'host':'a'}}            | no object has a field "key"
            {'lease':'30','ttl':60}                   | no object has a field "key"
            {'kvs':[],'db':{'host':'a'}}              | no object has a field "key"
            {'header':{'title':'Shop'}}               | but begins with "header"
            {'header':{},'debug':false}               | but begins with "header"
            {'key':'a','value':'1','key':'b'}         | the field "key" twice
            {'key':'a','value':{'port':80}}           | value_json
            {'key':'a',value:1}                       | malformed: Bad syntax at column 13
            {'key':'a'                                | malformed: End of input
            ['a']                                     | not an object
            /app/port                                 | the plain output of get
            - key: '/app/port'                        | YAML
            key,create_revision                       | CSV
            """)
    void aRefusalHasItsCauseAndAnAcceptedRecord(String file, String cause) throws IOException {
        String message = refusal(file);
        assertTrue(message.contains(cause) && message.contains("(line 1)"), message);
        assertEquals(List.of("/app/port=80"), read(message.substring(message.lastIndexOf('{'))));
    }
}
