package kv.shell.session;

import java.util.List;
import java.util.stream.Stream;

/// The place of a shell among the keys, like the current folder in a file system: keys that the
/// user types are relative to it, unless they begin with `/`. At the top, where a shell starts,
/// keys are used as typed. Used by the thread that runs the commands.
public final class Place {

    private static final String SEPARATOR = "/";
    private static final String HERE = "./";
    private static final String UP = "../";

    private String prefix;

    /// Creates a place at the top.
    public Place() {
        this("");
    }

    private Place(String prefix) {
        this.prefix = prefix;
    }

    /// Creates a copy for a command that runs in the background.
    public Place copy() {
        return new Place(prefix);
    }

    /// The beginning of all keys at this place. It ends with `/`; at the top it is empty.
    public String prefix() {
        return prefix;
    }

    /// Returns the key that the user means. `./` and `../` at its beginning are resolved.
    public String key(String typed) {
        return prefix.isEmpty() ? typed : resolve(typed);
    }

    /// Returns the key and the end of a range that the user means. An empty end is no end.
    public List<String> keys(List<String> typed) {
        return Stream.concat(typed.stream().limit(1).map(this::key),
                typed.stream().skip(1).map(end -> end.isEmpty() ? end : key(end))).toList();
    }

    /// Returns the beginning of all keys in a folder; empty at the top.
    ///
    /// @param typed relative to this place; empty for this place
    public String folder(String typed) {
        String path = resolve(typed);
        return path.isEmpty() || path.endsWith(SEPARATOR) ? path : path + SEPARATOR;
    }

    /// Changes the place to a folder.
    ///
    /// @param typed as for [#folder(String)]
    public void enter(String typed) {
        prefix = folder(typed);
    }

    /// Returns to the top.
    public void leave() {
        prefix = "";
    }

    private String resolve(String typed) {
        if (typed.startsWith(SEPARATOR)) {
            return typed;
        }
        String base = prefix;
        String path = typed + SEPARATOR; // so that a last `.` or `..` looks like the others
        int at = 0;
        while (path.startsWith(UP, at) || path.startsWith(HERE, at)) {
            base = path.startsWith(UP, at) ? parent(base) : base;
            at = path.indexOf(SEPARATOR, at) + 1;
        }
        return base + typed.substring(Math.min(at, typed.length()));
    }

    private static String parent(String folder) {
        return folder.equals(SEPARATOR) ? folder
                : folder.substring(0, folder.lastIndexOf('/', folder.length() - 2) + 1);
    }
}
