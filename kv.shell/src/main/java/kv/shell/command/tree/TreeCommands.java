package kv.shell.command.tree;

import java.util.List;
import kv.shell.command.access.Invocation;

/// Lists the commands of this package.
public final class TreeCommands {

    private TreeCommands() {
    }

    /// Creates the commands.
    ///
    /// @param kvsh the shared flags, connection and streams
    public static List<Object> all(Invocation kvsh) {
        return List.of(new ListCommand(kvsh), new TreeCommand(kvsh), new FindCommand(kvsh),
                new PlaceCommands.Change(kvsh), new PlaceCommands.Print(kvsh),
                new CopyCommands.Copy(kvsh), new CopyCommands.Move(kvsh),
                new FileCommands.Save(kvsh), new FileCommands.Load(kvsh), new DiffCommand(kvsh));
    }
}
