package kv.server.join;

/// The reason why a join cannot take its next step now. A later round tries again.
final class JoinObstacle extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String nextStep;

    /// @param nextStep what the operator can do if the obstacle persists
    JoinObstacle(String reason, String nextStep) {
        super(reason, null, false, false);
        this.nextStep = nextStep;
    }

    String nextStep() {
        return nextStep;
    }
}
