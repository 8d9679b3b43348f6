package kv.daemon;

import kv.server.flags.Flags;

/// Prints the `memory-limit` of a configuration file, from which the launcher script sizes the
/// heap. Using the server's own parser ensures that both read the file in the same way.
public final class FileMemoryLimit {

    private FileMemoryLimit() {
    }

    /// Prints the limit in bytes; nothing if there is none, or if the server will refuse the file.
    ///
    /// @param arguments the path of the file
    public static void main(String[] arguments) {
        Flags.memoryLimitIn(arguments[0]).ifPresent(System.out::println);
    }
}
