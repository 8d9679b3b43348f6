package kv.bench.contest;

/// What a value of [Readings] measures. Its `toString` is one word, for the file of results.
public sealed interface Quantity permits Measure, CallCost {

    /// @throws IllegalArgumentException if the word names no quantity
    static Quantity parse(String word) {
        return word.contains(CallCost.SEPARATOR) ? CallCost.parse(word) : Measure.valueOf(word);
    }
}
