package kv.client.values;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import kv.client.diff.ValueText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ValueFormsTest {

    private static Map<String, String> forms(String text) {
        return ValueForms.of(ByteString.copyFromUtf8(text));
    }

    @Test
    void recognisesJsonAndKeepsItsNumbers() {
        Map<String, String> forms = forms("{\"id\":12345678901234567890,\"on\":null}");
        assertEquals(List.of("JSON", "YAML", "Text", "Hex"), List.copyOf(forms.keySet()));
        assertEquals("{\n  \"id\": 12345678901234567890,\n  \"on\": null\n}", forms.get("JSON"));
        assertEquals("id: 12345678901234567890\n\"on\": null\n", forms.get("YAML"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"on", "True", "N", "0644", "0x1F", "1_000", "12:30", "1e3", ".5", "~",
        "-.INF", "2026-01-31", "2026-01-31T09:41:07Z", "<<", "=", "", "a\\u2028b"})
    void quotesATextThatAnyVersionOfYamlWouldMisread(String text) {
        assertEquals("- \"" + text + "\"\n", forms("[\"" + text + "\"]").get("YAML"));
    }

    @Test
    void leavesOtherTextsBareAndGivesAFloatItsPoint() {
        assertEquals("- 100m\n- 10.0.0.1\n- e1\n- only\n- 1.0E+3\n",
                forms("[\"100m\",\"10.0.0.1\",\"e1\",\"only\",1e3]").get("YAML"));
    }

    @Test
    void recognisesYamlButNotEveryText() {
        assertEquals(List.of("YAML", "Text", "Hex"), List.copyOf(forms("a: 1\nb: [2]").keySet()));
        for (String text : List.of("", "hello", "a: b: c", "http://host", "12")) {
            assertEquals(List.of("Text", "Hex"), List.copyOf(forms(text).keySet()), text);
        }
    }

    @Test
    void showsOtherBytesInHexadecimal() {
        assertEquals(Map.of("Hex", "00000000  00 41 ff" + " ".repeat(41) + ".A.\n"),
                ValueForms.of(ByteString.copyFrom(new byte[] {0, 'A', (byte) 0xff})));
    }

    private static Field bytes(ByteString... values) {
        var field = Field.newBuilder();
        List.of(values).forEach(field::addLengthDelimited);
        return field.build();
    }

    private static Field text(String text) {
        return bytes(ByteString.copyFromUtf8(text));
    }

    private static ByteString message(Map<Integer, Field> fields) {
        var message = UnknownFieldSet.newBuilder();
        fields.forEach(message::addField);
        return message.build().toByteString();
    }

    private static ByteString pod() {
        Field time = bytes(message(Map.of(1, Field.newBuilder().addVarint(0).build())));
        Field label = bytes(message(Map.of(1, text("app"), 2, text("web"))));
        Field limit = bytes(message(Map.of(1, text("cpu"), 2, nested(1, text("500m")))));
        Field container = bytes(message(Map.of(2, text("nginx"), 5, text(""), 8, nested(1, limit),
                10, nested(1, nested(2, nested(2, nested(2, number(80))))))));
        return object("v1", "Pod", message(Map.of(
                1, bytes(message(Map.of(1, text("web-1"), 3, text("default"), 8, time, 11, label))),
                2, bytes(message(Map.of(2, container, 3, text("Always"), 900, number(30)))))));
    }

    private static Field number(long value) {
        return Field.newBuilder().addVarint(value).build();
    }

    private static Field nested(int number, Field field) {
        return bytes(message(Map.of(number, field)));
    }

    private static ByteString object(String apiVersion, String kind, ByteString content) {
        return ByteString.copyFromUtf8("k8s\0").concat(message(Map.of(
                1, bytes(message(Map.of(1, text(apiVersion), 2, text(kind)))), 2, bytes(content))));
    }

    private static String yaml(String apiVersion, String kind, ByteString content) {
        return KubernetesView.of(object(apiVersion, kind, content)).orElseThrow().yaml(false);
    }

    @Test
    void decodesObjectsOfKubernetes() {
        assertEquals("""
                apiVersion: v1
                kind: Pod
                metadata:
                  creationTimestamp: "1970-01-01T00:00:00Z"
                  labels:
                    app: web
                  name: web-1
                  namespace: default
                spec:
                  containers:
                  - image: nginx
                    livenessProbe:
                      httpGet:
                        port: 80
                    resources:
                      limits:
                        cpu: 500m
                  field900: 30
                  restartPolicy: Always
                """, ValueForms.of(pod()).get("Kubernetes"));
        assertEquals(Optional.of("Pod default/web-1"), ValueForms.kubernetesTitle(pod()));
    }

    @Test
    void findsTypesByTheirGroupAndNumbersTheFieldsOfOthers() {
        ByteString content = message(Map.of(1, nested(1, text("a")), 2, nested(1, number(3))));
        assertTrue(yaml("apps/v1", "Deployment", content).endsWith("spec:\n  replicas: 3\n"));
        assertTrue(yaml("example.org/v1", "Deployment", content)
                .endsWith("field2:\n  field1: 3\nkind: Deployment\nmetadata:\n  name: a\n"));
        assertTrue(yaml("rbac.authorization.k8s.io/v1", "Role",
                message(Map.of(2, nested(1, text("get"))))).endsWith("- verbs:\n  - get\n"));
    }

    @Test
    void comparesObjectsOfKubernetesByTheirFields() {
        ByteString one = object("apps/v1", "Deployment", message(Map.of(2, nested(1, number(1)))));
        ByteString two = object("apps/v1", "Deployment", message(Map.of(2, nested(1, number(2)))));
        assertEquals("[-  replicas: 1, +  replicas: 2]",
                ValueText.compare(one, two, 0).getFirst().lines().toString());
        assertEquals(4, ValueText.compare(ByteString.EMPTY, two, 0).getFirst().lines().size());
    }

    @Test
    void omitsOnlyTheZerosThatMeanUnset() {
        Field spec = bytes(message(Map.of(1, number(0), 5, number(0), 7, number(0))));
        assertTrue(yaml("apps/v1", "Deployment", message(Map.of(2, spec, 3, nested(2, number(0)))))
                .endsWith("spec:\n  replicas: 0\nstatus: {}\n"));
    }

    private static ByteString managed(boolean json, String manager, int replicas) {
        return json ? ByteString.copyFromUtf8("""
                {"metadata":{"managedFields":[{"manager":"%s"}]},"spec":{"replicas":%s}}"""
                .formatted(manager, replicas))
                : object("apps/v1", "Deployment", message(Map.of(
                        1, nested(17, nested(1, text(manager))), 2, nested(1, number(replicas)))));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void foldsManagedFieldsUnlessNothingElseDiffers(boolean json) {
        ByteString first = managed(json, "helm", 1);
        ByteString scaled = managed(json, "kubectl", 2);
        assertTrue(ValueForms.of(first).get("Kubernetes").contains("metadata: {}"));
        assertTrue(ValueForms.of(first).get("With managedFields").contains("manager: helm"));
        assertEquals("[-  replicas: 1, +  replicas: 2]",
                ValueText.compare(first, scaled, 0).getFirst().lines().toString());
        assertTrue(ValueText.compare(first, managed(json, "kubectl", 1), 0).getFirst().lines()
                .toString().contains("kubectl"));
        assertEquals(List.of("spec.replicas"), KubernetesView.of(scaled).orElseThrow()
                .changesSince(KubernetesView.of(first).orElseThrow()));
    }

    @Test
    void acceptsAnyBytes() {
        var random = new Random(1);
        for (int i = 0; i < 2_000; i++) {
            byte[] damaged = pod().toByteArray();
            for (int change = 0; change < 3; change++) {
                damaged[4 + random.nextInt(damaged.length - 4)] = (byte) random.nextInt();
            }
            assertTrue(ValueForms.of(ByteString.copyFrom(damaged)).containsKey("Hex"));
        }
        assertTrue(forms("[" + "1e999999999,".repeat(3) + "1]").containsKey("YAML"));
        assertEquals(List.of("Text", "Hex"), List.copyOf(forms("[".repeat(100_000)).keySet()));
    }

    @Test
    void showsDeeplyNestedYamlAsText() {
        for (String text : List.of("a: " + "[".repeat(100_000), "- ".repeat(100_000))) {
            assertEquals(List.of("Text", "Hex"), List.copyOf(forms(text).keySet()));
        }
    }

    @Test
    void omitsATimeThatIsNoDate() {
        Field time = bytes(message(
                Map.of(1, Field.newBuilder().addVarint(Long.MIN_VALUE).build())));
        ByteString object = message(Map.of(1, bytes(message(Map.of(8, time)))));
        assertTrue(ValueForms.of(ByteString.copyFromUtf8("k8s\0")
                .concat(message(Map.of(2, bytes(object))))).get("Kubernetes")
                .contains("metadata: {}"));
    }

    @Test
    void acceptsAnyText() {
        var random = new Random(1);
        List<String> pieces = List.of("a: ", "- ", "\n", "[", "]", "{", "}", "\"", "&x ", "*x",
                "!!", "\\UFFFFFFFF", "\\U00200000", "%", "|9", "1e", ",", "😀".repeat(600));
        for (int i = 0; i < 2_000; i++) {
            String text = random.ints(6, 0, pieces.size()).mapToObj(pieces::get)
                    .collect(Collectors.joining("", "a: ", ""));
            assertEquals(text, forms(text).get("Text"));
        }
    }
}
