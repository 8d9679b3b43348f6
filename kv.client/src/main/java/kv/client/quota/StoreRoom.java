package kv.client.quota;

import java.util.Optional;
import kv.api.text.SizeText;

/// Compares the sum of the prefix quotas with the storage quota of the whole store. Stateless.
public final class StoreRoom {

    public static final String REMEDY = "Tenants can fill the store and block all writes."
            + " Lower the quotas, or raise --quota-backend-bytes.";
    /// Updates may exceed a quota by a tenth, and the newest history takes a tenth of the store.
    private static final int MAX_PERCENT = 80;

    private StoreRoom() {
    }

    /// Returns a sentence if the quotas leave the store too little room.
    ///
    /// @param quotaSumBytes a double, because a sum of limits can overflow a long
    /// @param storeBytes 0 or less if the store has no limit, or the limit is unknown
    public static Optional<String> shortage(double quotaSumBytes, long storeBytes) {
        if (storeBytes <= 0 || 100 * quotaSumBytes / storeBytes <= MAX_PERCENT) {
            return Optional.empty();
        }
        return Optional.of("The prefix quotas add up to " + SizeText.binary((long) quotaSumBytes)
                + ", which is more than " + MAX_PERCENT + " % of the storage quota of "
                + SizeText.binary(storeBytes) + ".");
    }
}
