package kv.daemon.program;

/// The command line of a program is invalid. The message has the text of etcd's command library.
final class BadProgramLine extends RuntimeException {

    private static final long serialVersionUID = 1L;

    BadProgramLine(String message) {
        super(message, null, false, false);
    }
}
