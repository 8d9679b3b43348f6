package kv.shell.command;

/// Parses lease ids, which are hexadecimal on the command line.
final class LeaseIds {

    private static final int RADIX = 16;

    private LeaseIds() {
    }

    /// @param complaint the start of the error message
    static long parse(String text, String complaint) {
        try {
            // kvsh prints a negative id without a sign, and etcdctl with one.
            return text.startsWith("-")
                    ? Long.parseLong(text, RADIX) : Long.parseUnsignedLong(text, RADIX);
        } catch (NumberFormatException e) {
            throw Kvsh.badArguments(complaint + " (strconv.ParseInt: parsing \"" + text
                    + "\": invalid syntax), expecting ID in Hex");
        }
    }
}
