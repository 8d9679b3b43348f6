package kv.admin.frame;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import kv.admin.frame.Signature.Kind;

/// A call under `/api/v1`.
///
/// ```java
/// Call.read("leases", "Lists all leases.").returns(Leases.class, visit -> leases(visit));
/// Call.change("leases/revoke", "Deletes a lease and its keys.")
///         .needs("id", Type.STRING, "The lease.")
///         .confirmedBy(visit -> Confirmation.of("…?"))
///         .returns(Done.class, visit -> revoke(visit));
/// ```
///
/// @param signature how to make the call
/// @param confirmation creates the question that users must confirm first; empty if there is none
/// @param action makes the response
public record Call(
        Signature signature, Optional<Function<Visit, Confirmation>> confirmation, Action action) {

    /// Responds to a call. Each call runs on its own virtual thread, so it may wait.
    public interface Action {

        /// Returns the response: a record, a [Live] for [Kind#LIVE], or a [Download] for
        /// [Kind#FILE].
        ///
        /// @throws Refusal if a parameter is invalid
        /// @throws kv.api.KvException if the cluster refuses
        Object answer(Visit visit);
    }

    /// Declares a call that reads.
    public static Draft read(String path, String summary) {
        return new Draft(Kind.READ, path, summary);
    }

    /// Declares a call that changes something.
    public static Draft change(String path, String summary) {
        return new Draft(Kind.CHANGE, path, summary);
    }

    /// Declares a call that reads, with long parameters or for a long time.
    public static Draft query(String path, String summary) {
        return new Draft(Kind.QUERY, path, summary);
    }

    /// Declares a call that reads something hidden, which is logged.
    public static Draft reveal(String path, String summary) {
        return new Draft(Kind.REVEAL, path, summary);
    }

    /// Declares a call that sends events.
    public static Draft live(String path, String summary) {
        return new Draft(Kind.LIVE, path, summary);
    }

    /// Declares a call that sends a file.
    public static Draft file(String path, String summary) {
        return new Draft(Kind.FILE, path, summary);
    }

    /// A call to which parameters are being added. Used by one thread.
    public static final class Draft {

        private final Kind kind;
        private final String path;
        private final String summary;
        private final List<Parameter> parameters = new ArrayList<>();
        private boolean open;
        private Optional<Function<Visit, Confirmation>> confirmation = Optional.empty();

        private Draft(Kind kind, String path, String summary) {
            this.kind = kind;
            this.path = path;
            this.summary = summary;
        }

        /// Adds a required parameter.
        public Draft needs(String name, Parameter.Type type, String summary) {
            parameters.add(new Parameter(name, type, true, summary));
            return this;
        }

        /// Adds an optional parameter.
        public Draft takes(String name, Parameter.Type type, String summary) {
            parameters.add(new Parameter(name, type, false, summary));
            return this;
        }

        /// Allows the call without login on loopback addresses; see [Signature#open].
        public Draft withoutLogin() {
            open = true;
            return this;
        }

        /// Makes users confirm a question first. The question is asked with the same parameters.
        public Draft confirmedBy(Function<Visit, Confirmation> question) {
            confirmation = Optional.of(question);
            return this;
        }

        /// Completes the call.
        ///
        /// @param answer the class of the response: a record. For [Kind#LIVE], that of each event
        public Call returns(Class<?> answer, Action action) {
            return new Call(signature(answer), confirmation, action);
        }

        /// Completes the signature of a call that the frame itself responds to.
        public Signature signature(Class<?> answer) {
            return new Signature(kind, open, confirmation.isPresent(), path, summary,
                    List.copyOf(parameters), answer);
        }
    }
}
