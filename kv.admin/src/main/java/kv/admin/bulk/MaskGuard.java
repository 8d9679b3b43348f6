package kv.admin.bulk;

import com.google.protobuf.ByteString;
import kv.admin.frame.Masks;
import kv.admin.frame.Refusal;
import kv.client.copy.TreeCopy;
import kv.client.keys.KeySearch;
import kv.client.keys.KeySpace;

/// Refuses a copy that would put a masked value under a name without a mask.
record MaskGuard(Masks masks, TreeCopy copy) implements ObservedKeys.Observer {

    /// Checks the names of all sources, before anything is written.
    void checkSources(KeySpace keys) {
        var search = new KeySearch(
                keys, copy.sources().request().setKeysOnly(true).build(), this::losesMask,
                masks::hide);
        while (search.hasMore()) {
            search.next(1).forEach(this::check);
        }
    }

    /// Covers the sources that were created after [#checkSources].
    @Override
    public void onPut(ByteString key) {
        check(copy.oldName(key));
    }

    private void check(ByteString source) {
        if (losesMask(source)) {
            throw new Refusal(409, "The value of " + source.toStringUtf8() + " is masked, but would"
                    + " be visible as " + copy.newName(source).toStringUtf8()
                    + ". Choose a name that is masked too, or use kvsh.");
        }
    }

    private boolean losesMask(ByteString source) {
        return masks.hide(source) && !masks.hide(copy.newName(source));
    }
}
