package kv.bench.calls;

import java.io.IOException;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import kv.bench.contest.CallTarget;

/// One row of the table.
///
/// @param name the group, a slash and the kind of call
/// @param concurrent whether several clients call at once, and not only one
record Load(String name, Stage stage, CallTarget target, boolean concurrent, Call call) {

    /// The states of the server, in their order. Reads come before writes, because a faster server
    /// gets more writes, and so a longer history.
    enum Stage {
        /// The values have just been written.
        CACHED,
        /// [Inputs#random()] was written after them.
        STORED,
        WRITING,
        /// Authentication is enabled.
        AUTHENTICATING
    }

    /// Makes one call, and fails unless the response is right.
    interface Call {

        void make(Client client) throws IOException, InterruptedException;
    }

    /// A cheap call, which several clients make at once.
    static Load small(String name, Call call) {
        return new Load(name, Stage.CACHED, CallTarget.SERVER, true, call);
    }

    /// A costly call, which one client makes.
    static Load large(String name, Call call) {
        return new Load(name, Stage.CACHED, CallTarget.SERVER, false, call);
    }

    String group() {
        return name.substring(0, name.indexOf('/'));
    }

    Load in(Stage other) {
        return new Load(name, other, target, concurrent, call);
    }

    Load aimingAt(CallTarget other) {
        return new Load(name, stage, other, concurrent, call);
    }

    Load stored() {
        return new Load(name + "/stored", Stage.STORED, target, concurrent, call);
    }

    /// The rows for cached values, and the same for stored values.
    ///
    /// @param loads takes the keys with small values, and those with large values
    static Stream<Load> cachedAndStored(
            Inputs inputs, BiFunction<KeySet, KeySet, Stream<Load>> loads) {
        return Stream.concat(loads.apply(inputs.cachedSmall(), inputs.cachedLarge()),
                loads.apply(inputs.small(), inputs.large()).map(Load::stored));
    }

    /// The same call as a row of a proxy's group.
    Load through(String proxy, CallTarget other) {
        return new Load(proxy + name.substring(group().length()), stage, other, concurrent, call);
    }
}
