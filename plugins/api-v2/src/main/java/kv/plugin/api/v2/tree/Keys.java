package kv.plugin.api.v2.tree;

import java.util.ArrayDeque;
import java.util.Deque;

/// Functions for the paths of nodes. Each name in a path has a slash in front; the path of the root
/// is empty. Stateless.
public final class Keys {

    private Keys() {
    }

    /// Normalizes a path: removes empty names, `.` and `..`.
    public static String clean(String path) {
        if (path.startsWith("/") && !path.endsWith("/") && !path.contains("//")
                && !path.contains("/.")) {
            return path;
        }
        Deque<String> names = new ArrayDeque<>();
        for (String name : path.split("/")) {
            if (name.equals("..")) {
                names.pollLast();
            } else if (!name.isEmpty() && !name.equals(".")) {
                names.addLast(name);
            }
        }
        return names.isEmpty() ? "" : "/" + String.join("/", names);
    }

    /// The directory that contains a node other than the root.
    public static String parent(String key) {
        return key.substring(0, key.lastIndexOf('/'));
    }

    /// Whether `key` is below `directory`.
    public static boolean inside(String key, String directory) {
        return key.length() > directory.length() && key.startsWith(directory)
                && key.charAt(directory.length()) == '/';
    }
}
