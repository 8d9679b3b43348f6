package kv.client.manual;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Locale;

/// The names of the shells, for completion and help.
final class ShellNames extends ArrayList<String> {

    private static final long serialVersionUID = 1L;

    ShellNames() {
        super(Arrays.stream(Shell.values())
                .map(shell -> shell.name().toLowerCase(Locale.ROOT)).toList());
    }
}
