package kv.store.schema;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kv.api.report.QuotaDefinition;

/// Tells plugins about a revision bump, so that they can raise counters that their clients
/// remember. Each prefix `_kvd/NAME/` in the data gets the key `_kvd/NAME/bumped`, which has no
/// value and is written at the new revision.
///
/// The markers depend only on the data, and not on the installed plugins. So all members get the
/// same rows, and data without such a prefix gets the same rows as from etcdutl.
public final class BumpMarker {

    private static final Pattern PLUGIN_PREFIX = Pattern.compile("_kvd/[^/]+/");

    private BumpMarker() {
    }

    /// The marker of the plugin that owns a key.
    public static Optional<byte[]> of(byte[] key) {
        String text = new String(key, StandardCharsets.ISO_8859_1);
        Matcher prefix = PLUGIN_PREFIX.matcher(text);
        return prefix.lookingAt() && !text.startsWith(QuotaDefinition.KEY_PREFIX)
                ? Optional.of((prefix.group() + "bumped").getBytes(StandardCharsets.ISO_8859_1))
                : Optional.empty();
    }
}
