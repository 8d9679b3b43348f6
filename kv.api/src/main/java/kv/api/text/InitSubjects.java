package kv.api.text;

import java.util.regex.Pattern;

/// Recognises the certificates of `kvd init` by their subjects, in the format of RFC 2253.
/// Stateless.
public final class InitSubjects {

    private static final Pattern MEMBER = Pattern.compile("OU=[^,]+,O=kvd");
    private static final Pattern CLIENT_AUTHORITY = Pattern.compile("CN=ca \\p{XDigit}{16},O=kvd");

    private InitSubjects() {
    }

    /// Whether this is the subject of a member, even if the operator has supplied the CA.
    public static boolean isMember(String subject) {
        return MEMBER.matcher(subject).matches();
    }

    /// Whether this is the subject of a CA that `kvd init` has created for clients.
    public static boolean isClientAuthority(String subject) {
        return CLIENT_AUTHORITY.matcher(subject).matches();
    }
}
