package kv.simulation.disk;

/// Ends the process that uses a [SimulatedDisk], while the disk keeps its power. It is an error,
/// so that no handler of the production code catches it.
public final class ProcessKill extends Error {

    private static final long serialVersionUID = 1L;

    ProcessKill() {
        super("the process was killed", null, false, false);
    }
}
