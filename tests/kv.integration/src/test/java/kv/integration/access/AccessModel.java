package kv.integration.access;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/// Who may read what at each step of a test. A step is one write, or one change of users, roles or
/// revocations. One thread adds steps; any thread may ask.
///
/// A *topic* is a set of keys. Each has a role of the same name, which grants it while the role has
/// its permission. The role `root` grants all topics.
final class AccessModel {

    static final String ROOT = "root";

    private final List<State> states = new ArrayList<>(
            List.of(new State(false, Map.of(), Set.of(), Set.of(), "")));

    /// How a client shows who it is.
    enum Proof { NONE, PASSWORD, CERTIFICATE, ISSUER }

    /// @param secret the password or the name of the certificate
    record Reader(String user, Proof proof, String secret, String topic) {
    }

    /// @param password new for each change, also if the user is deleted and added again
    record User(String password, Set<String> roles) {
    }

    /// @param emptyRoles the roles that lack their permission
    /// @param written the topic that the step has written; empty if none
    record State(boolean enabled, Map<String, User> users, Set<String> emptyRoles,
            Set<String> revoked, String written) {

        State withEnabled(boolean on) {
            return new State(on, users, emptyRoles, revoked, "");
        }

        /// @param user null to delete the user
        State withUser(String name, User user) {
            Map<String, User> changed = new HashMap<>(users);
            changed.compute(name, (_, _) -> user);
            return new State(enabled, changed, emptyRoles, revoked, "");
        }

        State withPermissionToggled(String role) {
            return new State(enabled, users, toggled(emptyRoles, role), revoked, "");
        }

        State withRevoked(String certificate) {
            return new State(enabled, users, emptyRoles, toggled(revoked, certificate), "");
        }

        State withWrite(String topic) {
            return new State(enabled, users, emptyRoles, revoked, topic);
        }

        boolean allows(Reader reader) {
            if (revoked.contains(reader.secret())) {
                return false;
            }
            User user = users.get(reader.user());
            return !enabled || user != null && reader.proof() != Proof.NONE
                    && (reader.proof() != Proof.PASSWORD || reader.secret().equals(user.password()))
                    && (user.roles().contains(ROOT) || user.roles().contains(reader.topic())
                            && !emptyRoles.contains(reader.topic()));
        }
    }

    /// Returns a set that contains an element if the given set does not.
    static Set<String> toggled(Set<String> set, String element) {
        Set<String> changed = new HashSet<>(set);
        if (!changed.remove(element)) {
            changed.add(element);
        }
        return changed;
    }

    /// Adds a step. Called before its request is sent, as its effect may precede the response.
    ///
    /// @return the step's number
    synchronized int add(UnaryOperator<State> change) {
        states.add(change.apply(now()));
        return lastStep();
    }

    synchronized State now() {
        return states.getLast();
    }

    synchronized int lastStep() {
        return states.size() - 1;
    }

    /// Whether a response that arrives now may carry the write of a step. The present rights count,
    /// so a right that has returned covers what was written without it.
    ///
    /// @param firstStep the step at which the call has begun
    synchronized boolean mayHaveRead(Reader reader, int firstStep, int writeStep) {
        return states.get(writeStep).written().equals(reader.topic())
                && states.subList(Math.max(firstStep, writeStep), states.size()).stream()
                        .anyMatch(state -> state.allows(reader));
    }

    /// Whether nothing since a step gives a member a reason to end the reader's call.
    synchronized boolean isUndisturbed(Reader reader, int firstStep) {
        return IntStream.rangeClosed(firstStep, lastStep()).allMatch(step ->
                states.get(step).allows(reader) && (step == firstStep
                        || keepsLogin(reader, states.get(step - 1), states.get(step))));
    }

    private static boolean keepsLogin(Reader reader, State before, State after) {
        return !after.enabled() || before.enabled() && before.users().get(reader.user()).password()
                .equals(after.users().get(reader.user()).password());
    }

    /// The steps that have written a topic, from a step on.
    synchronized List<Integer> writes(String topic, int firstStep) {
        return IntStream.rangeClosed(firstStep, lastStep())
                .filter(step -> states.get(step).written().equals(topic)).boxed().toList();
    }
}
