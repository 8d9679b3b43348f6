package kv.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/// Checks what the tests need from a program, of which common systems have an unsuitable version.
///
/// @param need what the user has to install
/// @param script a shell script that gets the program as `$1`, and runs in an empty folder
public record ProgramProbe(String need, String script) {

    private static final String IN_EMPTY_FOLDER = """
            folder=$(mktemp -d)
            trap 'rm -rf "$folder"' EXIT
            cd "$folder"
            """;

    private static final Map<String, ProgramProbe> BY_PROGRAM = Map.of(
            "openssl", new ProgramProbe("OpenSSL 3 or later", """
                    set -- "$1" req -x509 -noenc -config /dev/null -subj /CN=probe \\
                        -newkey ec -pkeyopt ec_paramgen_curve:P-256
                    "$@" -keyout ca.key -out ca.pem
                    "$@" -keyout leaf.key -CA ca.pem -CAkey ca.key"""),
            "node", new ProgramProbe("Node.js 26 or later",
                    "[ \"$(\"$1\" --version | tr -d v | cut -d . -f 1)\" -ge 26 ]"),
            "chromium", new ProgramProbe("a Chromium that starts", "\"$1\" --version"),
            "tmux", new ProgramProbe("tmux 2.9 or later",
                    "\"$1\" -S socket -f /dev/null start \\; list-commands | grep resize-window"),
            "python3", new ProgramProbe("Python 3.15 or later",
                    "\"$1\" -c 'import sys; sys.exit(sys.version_info < (3, 15))'"),
            "dpkg-deb", new ProgramProbe("dpkg 1.19 or later",
                    "\"$1\" --help | grep -e --root-owner-group"),
            // Tests use the v2 API and the tools of this version. -Dkvd.etcd names a newer one.
            "etcd", new ProgramProbe("etcd 3.4", "\"$1\" --version | grep -F 'Version: 3.4.'"),
            "etcdctl", new ProgramProbe("etcdctl 3.4 or later",
                    "ETCDCTL_API=3 \"$1\" member --help | grep promote"));

    /// Returns what the tests need instead of this program, or nothing if the program will do.
    public static Optional<String> unmetNeed(Path program) {
        ProgramProbe probe = BY_PROGRAM.get(program.getFileName().toString());
        if (probe == null || probe.accepts(program)) {
            return Optional.empty();
        }
        return Optional.of(probe.need());
    }

    private boolean accepts(Path program) {
        try {
            return ExternalCommand.script(IN_EMPTY_FOLDER + script)
                    .run(program.toAbsolutePath()).exitCode() == 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
