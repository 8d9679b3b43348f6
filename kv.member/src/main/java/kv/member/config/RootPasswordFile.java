package kv.member.config;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import kv.api.process.ProcessUser;
import kv.api.text.PasswordWhitespace;
import kv.api.text.TextFileReader;
import kv.store.password.Bcrypt;

/// The file that `--root-password-file` names. Any thread.
public final class RootPasswordFile {

    private final Path path;
    /// Null until the file has been read.
    private String content;

    public RootPasswordFile(Path path) {
        this.path = path;
    }

    /// Returns the password, without a last line end. Reads only once, as the file may be a pipe.
    ///
    /// @throws RefusedStart if the file has no usable password
    public synchronized String read() {
        if (content == null) {
            content = readAndCheck();
        }
        return content;
    }

    /// Describes invisible characters at the ends of the password. A member with data does not
    /// need the file, so this neither refuses a bad file nor waits for a pipe.
    public synchronized Optional<String> describeWhitespace() {
        if (content == null && !Files.isRegularFile(path)) {
            return Optional.empty();
        }
        try {
            return PasswordWhitespace.describe(read());
        } catch (RefusedStart unusable) {
            return Optional.empty();
        }
    }

    /// Says why [#read] would fail. Does not read a pipe.
    public Optional<String> describeFault() {
        try {
            if (!Files.exists(path) || Files.isRegularFile(path) || Files.isDirectory(path)) {
                read();
            }
            return Optional.empty();
        } catch (RefusedStart unusable) {
            return Optional.of(unusable.reason());
        }
    }

    private String readAndCheck() {
        String password;
        try {
            password = TextFileReader.read(path).replaceFirst("\\r?\\n\\z", "");
        } catch (IOException e) {
            // Without the path, in whose place somebody may have given the password itself.
            throw refusal("cannot be read (" + e.getClass().getSimpleName() + ")");
        }
        if (password.isBlank()) {
            throw refusal("is empty");
        }
        if (TextFileReader.hasInvalidBytes(password)) {
            throw refusal("is not in UTF-8");
        }
        if (password.getBytes(StandardCharsets.UTF_8).length > Bcrypt.MAX_PASSWORD_BYTES) {
            throw refusal("is too long");
        }
        return password;
    }

    private static RefusedStart refusal(String fault) {
        return RefusedStart.because("a new or restored cluster needs root's password",
                        "the file of --root-password-file " + fault)
                .advise("name a text file that user " + ProcessUser.describe()
                        + " can read, with a password of 1 to "
                        + Bcrypt.MAX_PASSWORD_BYTES + " bytes");
    }
}
