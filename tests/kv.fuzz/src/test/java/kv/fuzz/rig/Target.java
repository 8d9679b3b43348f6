package kv.fuzz.rig;

import java.io.IOException;
import java.util.List;

/// A parser, with the rules that must hold for any input. An input must not affect later ones, so
/// that it can be repeated alone.
public interface Target extends AutoCloseable {

    /// Valid inputs, from which the fuzzer derives others.
    List<byte[]> seeds() throws Exception;

    /// Gives an input to the parser. Any exception is a finding.
    ///
    /// @return false if the parser has refused the input in its documented way
    boolean accepts(byte[] input) throws Exception;

    /// Whether the target has started a server there. Jazzer reports any other connection.
    default boolean listensOn(String host, int port) {
        return false;
    }

    @Override
    default void close() throws IOException {
        // most targets hold nothing
    }
}
