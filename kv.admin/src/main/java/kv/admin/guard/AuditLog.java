package kv.admin.guard;

/// Records who has done what through the console. Stateless.
public final class AuditLog {

    /// The beginning of all these records.
    public static final String MARK = "console: ";

    /// The server writes the records of this logger whatever its log level is.
    private static final System.Logger LOG = System.getLogger("kv.admin.audit");

    private AuditLog() {
    }

    /// Writes one record. Control characters are replaced, so that users cannot forge lines.
    ///
    /// @param user empty for a guest
    /// @param address the browser's address
    public static void write(String user, String address, String action, String result) {
        String text = (user.isEmpty() ? "a guest" : user) + " at " + address + ": "
                + action.strip() + ": " + result;
        LOG.log(System.Logger.Level.INFO, MARK + text.replaceAll("\\p{Cc}", "?"));
    }
}
