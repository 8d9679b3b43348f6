package kv.admin.keys;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import kv.admin.frame.Blob;
import kv.admin.frame.Masks;
import kv.api.pb.mvccpb.KeyValue;
import kv.client.values.EditRisk;
import kv.client.values.ValueForms;

/// The value of a key on the page.
///
/// @param text the value, if it is text
/// @param base64 the value, if it is not text
/// @param bytes its size
/// @param cut whether only the beginning is included
/// @param masked whether the value is hidden
/// @param forms the forms in which it can be shown, the most readable one first
/// @param editRisk why it should not be edited as text; missing for text and for a hidden value
/// @param created the revision that created the key
/// @param modified the revision that wrote this value
/// @param version the number of writes since the key was created
/// @param lease the key's lease in hex; empty if it has none
record Value(Optional<String> text, Optional<String> base64, int bytes, boolean cut, boolean masked,
        Map<String, String> forms, Optional<String> editRisk, long created, long modified,
        long version, String lease) {

    /// Maximum size of a value on the page. Longer values are cut, so that the page stays fast.
    private static final int MAX_BYTES = 200_000;

    static Value of(KeyValue pair, Masks masks) {
        return masks.hide(pair.getKey())
                ? of(pair, Blob.hidden(pair.getValue()), true, Map.of())
                : of(pair);
    }

    /// Creates a value that is shown even if its key is masked.
    static Value of(KeyValue pair) {
        Blob blob = Blob.of(pair.getValue(), MAX_BYTES);
        // The whole value is decoded, because a part of it is neither JSON nor protobuf.
        Map<String, String> forms =
                new LinkedHashMap<>(ValueWork.alone(() -> ValueForms.of(pair.getValue())));
        forms.replaceAll((key, text) -> text.length() <= MAX_BYTES ? text
                : text.substring(0, MAX_BYTES) + "\n… cut; kvsh get shows the whole value");
        return of(pair, blob, false, forms);
    }

    private static Value of(
            KeyValue pair, Blob blob, boolean masked, Map<String, String> forms) {
        return new Value(blob.text(), blob.base64(), blob.bytes(), blob.cut(), masked, forms,
                masked ? Optional.empty() : EditRisk.of(pair.getValue()).map(EditRisk::explanation),
                pair.getCreateRevision(), pair.getModRevision(), pair.getVersion(),
                pair.getLease() == 0 ? "" : Long.toHexString(pair.getLease()));
    }
}
