package kv.bench.contest;

/// The microseconds that one kind of call costs.
///
/// @param call the name of the row, such as `grpc/get-200B`
/// @param allCpu whether this is the CPU time of all threads, and not the figure of the target
record CallCost(String call, CallTarget target, boolean allCpu) implements Quantity {

    static final String SEPARATOR = ":";

    static CallCost parse(String word) {
        String[] parts = word.split(SEPARATOR);
        if (parts.length != 3 || !parts[2].matches("cost|all")) {
            throw new IllegalArgumentException("a call, a target and a figure are expected");
        }
        return new CallCost(parts[0], CallTarget.valueOf(parts[1]), parts[2].equals("all"));
    }

    @Override
    public String toString() {
        return String.join(SEPARATOR, call, target.name(), allCpu ? "all" : "cost");
    }
}
