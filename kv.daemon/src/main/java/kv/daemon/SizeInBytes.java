package kv.daemon;

import kv.api.text.SizeText;

/// Reads a `--memory-limit` with a fraction or a blank for the launcher, which must size the heap
/// by the same number as the server.
public final class SizeInBytes {

    private SizeInBytes() {
    }

    /// Prints the bytes of the size in the first argument, or nothing if it is no size.
    public static void main(String[] arguments) {
        SizeText.parse(arguments[0]).ifPresent(System.out::println);
    }
}
