package kv.api.process;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// A resource or permission that the operating system has denied to the process. Such a failure
/// says nothing about the stored data.
///
/// Java and the libraries of storage engines do not provide the error number, so a shortage is
/// recognised by the system's text for it, in any language: see [SystemErrors].
public enum ResourceShortage {
    /// The process or the system has run out of file descriptors.
    FILES("too many open files",
            "raise the limit for open files with ulimit -n, or LimitNOFILE of the service"),
    /// The process cannot allocate memory or create a thread.
    MEMORY("cannot allocate memory|outofmemoryerror|bad_alloc",
            "give the process more memory, or raise its limit of threads"),
    /// A disk is full or has no free inode, which is the same error, or a disk quota is exceeded.
    SPACE("no space left|quota exceeded",
            "free space or inodes on that file system (see df and df -i)"),
    /// The process lacks permission to read or write a file.
    RIGHTS("permission denied|accessdeniedexception|operation not permitted|read-only file system",
            "make the files readable and writable for user " + ProcessUser.describe());

    /// Bounds the walk along an exception's causes, which may form a cycle.
    private static final int MAX_CAUSES = 16;

    private final Pattern errorPattern;
    private final String remedy;

    ResourceShortage(String texts, String remedy) {
        this.errorPattern = Pattern.compile(texts);
        this.remedy = remedy;
    }

    /// The shortage that a failure or one of its causes reports.
    public static Optional<ResourceShortage> in(Throwable failure) {
        var all = new StringBuilder();
        Throwable cause = failure;
        for (int i = 0; cause != null && i < MAX_CAUSES; i++) {
            all.append(cause).append('\n');
            cause = cause.getCause();
        }
        String text = SystemErrors.inEnglish(all.toString()).toLowerCase(Locale.ROOT);
        return Arrays.stream(values()).filter(one -> one.errorPattern.matcher(text).find())
                .findFirst();
    }

    /// The next step for the operator.
    public String nextStep() {
        return remedy + ", then start again.";
    }
}
