package kv.shell.command.analysis;

import java.util.List;
import kv.shell.command.access.Invocation;

/// Lists the commands of this package.
public final class AnalysisCommands {

    private AnalysisCommands() {
    }

    /// Creates the commands.
    ///
    /// @param kvsh the shared flags, connection and streams
    public static List<Object> all(Invocation kvsh) {
        return List.of(new UsageCommand(kvsh), new BigKeysCommand(kvsh), new TopCommand(kvsh),
                new StatCommand(kvsh), new LatencyCommand(kvsh), new MonitorCommand(kvsh),
                new SlowCommand(kvsh), new AuditCommand(kvsh), new EventsCommand(kvsh),
                new LocksCommand(kvsh));
    }
}
