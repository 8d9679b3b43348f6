package kv.shell.command;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.MemberListRequest;
import kv.api.pb.etcdserverpb.MemberListResponse;
import kv.api.service.ClusterService;
import kv.shell.session.CommandFailure;

/// The member that an argument names by its id or its name.
///
/// @param name empty if it is not known
record MemberArgument(long id, String name) {

    private static final int RADIX = 16;

    /// Finds the member with this id, or else with this name. Any other hexadecimal number is an
    /// id for the server to refuse, as with etcdctl.
    ///
    /// @param etcdctlError etcdctl's message for a text that is no id, with `%s` for Go's reason
    static MemberArgument resolve(Kvsh kvsh, String text, String etcdctlError) {
        Optional<MemberArgument> number = parseId(text);
        String invalid = etcdctlError.formatted(
                "strconv.ParseUint: parsing \"" + text + "\": invalid syntax");
        List<MemberArgument> members;
        try {
            members = list(kvsh);
        } catch (KvException | CommandFailure e) {
            if (number.isEmpty()) {
                throw Kvsh.badArguments(invalid + "; the names of the members could not be read: "
                        + e.getMessage());
            }
            return number.filter(_ -> concernsOnlyTheList(e)).orElseThrow(() -> e);
        }
        return number.flatMap(given -> members.stream().filter(one -> one.id == given.id).findAny())
                .or(() -> named(members, text)).or(() -> number)
                .orElseThrow(() -> Kvsh.badArguments((kvsh.interactive() ? "" : invalid + "\n")
                        + "No member has the name " + text + ". The members are " + members.stream()
                                .map(Object::toString).collect(Collectors.joining(", ")) + "."));
    }

    private static Optional<MemberArgument> parseId(String text) {
        try {
            return Optional.of(new MemberArgument(Long.parseUnsignedLong(text, RADIX), ""));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    private static List<MemberArgument> list(Kvsh kvsh) {
        MemberListResponse list = kvsh.connection().call(ClusterService.class,
                (service, call, reply) ->
                        service.memberList(call, MemberListRequest.getDefaultInstance(), reply));
        return list.getMembersList().stream()
                .map(member -> new MemberArgument(member.getID(), member.getName())).toList();
    }

    /// Whether the command may still work: a server has refused the list, as a learner does.
    private static boolean concernsOnlyTheList(RuntimeException failure) {
        return failure instanceof KvException refusal && refusal.status() != StatusCode.CANCELED
                && refusal.status() != StatusCode.DEADLINE_EXCEEDED;
    }

    private static Optional<MemberArgument> named(List<MemberArgument> members, String name) {
        // A member that has not started has no name, and an empty argument must not select it.
        List<MemberArgument> found =
                members.stream().filter(one -> !name.isEmpty() && one.name.equals(name)).toList();
        if (found.size() > 1) {
            // This happens while a member is replaced by one with the same name.
            throw Kvsh.badArguments(
                    "several members have the name " + name + ": give an id of member list");
        }
        return found.stream().findFirst();
    }

    /// The name with the id, such as `m1 (8e9e05c52164694d)`.
    @Override
    public String toString() {
        return name.isEmpty() ? Long.toHexString(id) : name + " (" + Long.toHexString(id) + ")";
    }
}
