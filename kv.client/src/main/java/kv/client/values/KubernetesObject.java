package kv.client.values;

import com.google.protobuf.ByteString;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// An object that Kubernetes has stored in its protobuf format: `k8s` and a zero byte, then a
/// message `runtime.Unknown` with the type and the encoded object. Immutable.
///
/// @param apiVersion the group and version of the type
/// @param kind the name of the type
/// @param content the encoded object
record KubernetesObject(String apiVersion, String kind, ByteString content) {

    static final ByteString MAGIC = ByteString.copyFrom(new byte[] {'k', '8', 's', 0});

    /// Returns the object as maps, lists, texts and numbers; empty if the value is not one. Of a
    /// type that is not known, only the metadata has names.
    static Optional<Map<String, Object>> decode(ByteString value) {
        if (!value.startsWith(MAGIC)) {
            return Optional.empty();
        }
        try {
            return Optional.of(parse(value).fields());
        } catch (InvalidProtocolBufferException e) {
            return Optional.empty();
        }
    }

    /// Returns kind, namespace and name, which need no descriptors; empty for other values.
    static Optional<String> title(ByteString value) {
        if (!value.startsWith(MAGIC)) {
            return Optional.empty();
        }
        try {
            KubernetesObject object = parse(value);
            UnknownFieldSet metadata = message(UnknownFieldSet.parseFrom(object.content), 1);
            String namespace = text(metadata, 3);
            return Optional.of(object.kind + " " + (namespace.isEmpty() ? "" : namespace + "/")
                    + text(metadata, 1));
        } catch (InvalidProtocolBufferException e) {
            return Optional.empty();
        }
    }

    static KubernetesObject parse(ByteString value) throws InvalidProtocolBufferException {
        UnknownFieldSet envelope = UnknownFieldSet.parseFrom(value.substring(MAGIC.size()));
        UnknownFieldSet type = message(envelope, 1);
        return new KubernetesObject(text(type, 1), text(type, 2), bytes(envelope, 2));
    }

    private Map<String, Object> fields() throws InvalidProtocolBufferException {
        var fields = new TreeMap<String, Object>();
        fields.put("apiVersion", apiVersion);
        fields.put("kind", kind);
        fields.putAll(KubernetesFields.of(DynamicMessage.parseFrom(KubernetesTypes
                .find(apiVersion, kind).orElseGet(KubernetesTypes::anyObject), content)));
        return fields;
    }

    private static ByteString bytes(UnknownFieldSet fields, int number) {
        List<ByteString> values = fields.getField(number).getLengthDelimitedList();
        return values.isEmpty() ? ByteString.EMPTY : values.getLast();
    }

    private static String text(UnknownFieldSet fields, int number) {
        return bytes(fields, number).toStringUtf8();
    }

    /// Decodes a field that is a message. If it is repeated, its occurrences are merged.
    private static UnknownFieldSet message(UnknownFieldSet fields, int number)
            throws InvalidProtocolBufferException {
        UnknownFieldSet.Builder merged = UnknownFieldSet.newBuilder();
        for (ByteString part : fields.getField(number).getLengthDelimitedList()) {
            merged.mergeFrom(part);
        }
        return merged.build();
    }
}
