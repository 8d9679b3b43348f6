package kv.client.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Files of other tools are read rightly, or get a warning or a refusal.
class ForeignFilesTest {

    /// The key is valid base64 too.
    private static final String CONSUL =
            "{'key':'config/shop/data','flags':0,'value':'cG9ydDogODA='}";
    private static final String UNDECODED =
            "The records have Consul's fields, but their values are taken as text, not as base64.";

    /// Returns the keys with their values, and then the warnings.
    private static List<String> read(String file, RecordEncoding... stated) throws IOException {
        var reader = new ExportReader(
                new StringReader(file.replace('\'', '"')), Stream.of(stated).findFirst());
        List<String> lines = new ArrayList<>();
        for (var pair = reader.next(); pair.isPresent(); pair = reader.next()) {
            lines.add(pair.get().getKey().toStringUtf8() + "="
                    + pair.get().getValue().toStringUtf8());
        }
        lines.addAll(reader.warnings());
        return lines;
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
    void neverMisreadsConsulsFieldsInSilence() throws IOException {
        String plain = "{'key':'a','flags':0,'value':'port: 80'}";
        assertEquals(List.of("a=port: 80", UNDECODED), read(plain));
        assertEquals(List.of("config/shop/data=cG9ydDogODA=", UNDECODED),
                read(CONSUL, RecordEncoding.TEXT));
        assertTrue(read("{'key':'db/user','flags':0,'value':'postgres'}").getLast()
                .contains("some become binary"));
        assertEquals(List.of("db/user=postgres"), read("{'key':'db/user','value':'postgres'}"));
        assertTrue(refusal(CONSUL, RecordEncoding.BASE64).contains("without --base64"));
        for (String mixed : List.of(CONSUL + plain, plain + CONSUL, CONSUL + "{'key':'name'}",
                CONSUL + "{'key':'name','value':'true'}")) {
            assertTrue(refusal(mixed).contains("value_base64"), mixed);
        }
    }

    @Test
    void warnsOnceOfEachFieldThatItDoesNotApply() throws IOException {
        assertEquals(List.of("/a=1", "/b=2", "/c=3",
                        "The field \"ttl\" (line 2) is ignored: it makes no key expire.",
                        "The field \"value_base64\" (line 3) is ignored.",
                        "The field \"more\" (line 4) is ignored."),
                read("""
                        {'key':'/a','value':'1','ttl':0,'dir':false,'version':3,'lease':''}
                        {'key':'/b','value':'2','ttl':600}
                        {'key':'/c','value':'3','ttl':600,'value_base64':'NA=='}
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
