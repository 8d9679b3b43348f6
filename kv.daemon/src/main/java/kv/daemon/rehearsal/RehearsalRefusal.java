package kv.daemon.rehearsal;

/// The rehearsal cannot go on. The message is printed, so it must not quote stored data.
final class RehearsalRefusal extends RuntimeException {

    private static final long serialVersionUID = 1L;

    RehearsalRefusal(String problem, String nextStep) {
        super(problem + ". Next: " + nextStep + ".", null, false, false);
    }
}
