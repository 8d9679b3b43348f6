package kv.server.flags;

/// The arguments describe no server: they are malformed, or ask for help or the version.
public final class NothingToRun extends IllegalArgumentException {

    private static final long serialVersionUID = 1L;

    private final transient Flags.Request.Print text;

    public NothingToRun(Flags.Request.Print text) {
        super(text.err().lines().findFirst().orElse("help and version describe no server"));
        this.text = text;
    }

    /// What a program prints instead of starting a server.
    public Flags.Request.Print text() {
        return text;
    }
}
