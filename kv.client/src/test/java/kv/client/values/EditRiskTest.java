package kv.client.values;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EditRiskTest {

    private static Optional<EditRisk> risk(String bytes) {
        return EditRisk.of(ByteString.copyFrom(bytes, StandardCharsets.ISO_8859_1));
    }

    @Test
    void textHasNoneEvenIfKubernetesHasStoredIt() {
        assertEquals(Optional.empty(), risk(""));
        assertEquals(Optional.empty(), risk("k8s\r\n\t"));
        assertEquals(Optional.empty(), risk("{\"apiVersion\":\"a.test/v1\",\"kind\":\"A\"}\n"));
    }

    @Test
    void aDamagedObjectIsStillOneOfKubernetes() {
        assertEquals(Optional.of(EditRisk.KUBERNETES), risk("k8s\0\nbroken"));
        assertEquals(Optional.of(EditRisk.KUBERNETES), risk("k8s:enc:aescbc:v1:key1:\1"));
    }

    @Test
    void controlCharactersAndOtherEncodingsAreBinary() {
        assertEquals(Optional.of(EditRisk.BINARY), risk("\n\4blue"));
        assertEquals(Optional.of(EditRisk.BINARY), risk("café"));
    }
}
