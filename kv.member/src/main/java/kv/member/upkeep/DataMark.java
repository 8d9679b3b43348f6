package kv.member.upkeep;

import java.util.Arrays;

/// What a member tells the other members about its own data.
enum DataMark {

    /// No comparison contradicts the data. Also the mark of a member that sends none.
    NONE(0),
    /// See [DataVerdict.Kind#CONTRADICTED].
    CONTRADICTED(1),
    /// See [DataVerdict.Kind#TRUSTED].
    TRUSTED(2),
    /// One comparison has contradicted the data, and a second one is under way.
    SUSPECTED(3);

    /// The number on the pages of the peer port.
    final long code;

    DataMark(long code) {
        this.code = code;
    }

    static DataMark of(long code) {
        return Arrays.stream(values()).filter(mark -> mark.code == code).findAny().orElse(NONE);
    }

    /// Whether the member's data is no evidence against that of another member.
    boolean isDoubted() {
        return this == CONTRADICTED || this == SUSPECTED;
    }
}
