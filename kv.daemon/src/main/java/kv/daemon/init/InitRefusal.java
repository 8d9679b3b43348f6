package kv.daemon.init;

/// Ends `kvd init` before the requested change is made. The message is for the user.
final class InitRefusal extends RuntimeException {

    private static final long serialVersionUID = 1L;

    InitRefusal(String message) {
        super(message);
    }
}
