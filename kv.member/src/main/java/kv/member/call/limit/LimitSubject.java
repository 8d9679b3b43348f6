package kv.member.call.limit;

import java.net.InetAddress;
import java.util.Locale;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.report.LimitRecord;
import kv.net.IpAddresses;

/// The user or IP address to which a rate limit applies.
///
/// @param kind whether `name` is a user or an address
/// @param name a user's name, or an IP address in the one form that [#host(String)] returns
record LimitSubject(Kind kind, String name) {

    private static final int MAX_NAME_LENGTH = 1024;

    enum Kind {
        USER, ADDRESS;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// Reads the subject from a limit's field `user` or `address`.
    ///
    /// @throws KvException unless there is exactly one, and it is valid
    static LimitSubject of(LimitRecord given) {
        if ((given.user() == null) == (given.address() == null)) {
            throw invalid("a limit is for either a user or an address");
        }
        Kind kind = given.user() != null ? Kind.USER : Kind.ADDRESS;
        String name = kind == Kind.USER ? given.user() : given.address();
        if (name.isEmpty() || name.length() > MAX_NAME_LENGTH) {
            throw invalid("the " + kind + " must have 1 to " + MAX_NAME_LENGTH + " characters");
        }
        return new LimitSubject(kind, kind == Kind.USER ? name : parseIpLiteral(name));
    }

    private static String parseIpLiteral(String text) {
        try {
            return host(IpAddresses.literal(text));
        } catch (IllegalArgumentException e) {
            throw invalid("\"" + text + "\" is not an IP address; give one without a port, as"
                    + " \"kvsh top --clients\" shows it");
        }
    }

    /// The canonical form of a caller's address, under which its limit is found. An IPv6 address
    /// has many spellings.
    static String host(String address) {
        return address.startsWith("[") ? host(IpAddresses.literal(
                withoutZone(address.substring(1, address.length() - 1)))) : address;
    }

    private static String host(InetAddress address) {
        return withoutZone(address.getHostAddress());
    }

    private static String withoutZone(String address) {
        int zone = address.indexOf('%');
        return zone < 0 ? address : address.substring(0, zone);
    }

    static KvException invalid(String reason) {
        return new KvException(StatusCode.INVALID_ARGUMENT, "kvd: " + reason);
    }

    @Override
    public String toString() {
        return kind + " " + name;
    }
}
