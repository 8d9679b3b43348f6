package kv.store.file;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/// Another process that tries to lock a data directory, and keeps the lock until it is closed.
record LockingProcess(Process process, boolean locked) implements AutoCloseable {

    enum Kind {
        SERVER,
        READER,
        /// Relies on the system's lock alone, as 0.6.0 does, and any server in another container.
        BLIND_SERVER
    }

    static LockingProcess start(Kind kind, Path root) throws Exception {
        Process process = new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "-cp",
                classesOf(LockingProcess.class) + File.pathSeparator + classesOf(LockFile.class),
                LockingProcess.class.getName(), kind.name(), root.toString())
                .redirectErrorStream(true).start();
        String answer = process.inputReader().lines().filter(line -> line.matches("true|false"))
                .findFirst().orElseThrow();
        return new LockingProcess(process, Boolean.parseBoolean(answer));
    }

    static boolean canLock(Kind kind, Path root) throws Exception {
        try (LockingProcess other = start(kind, root)) {
            return other.locked();
        }
    }

    static Path classesOf(Class<?> type) throws Exception {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }

    public static void main(String[] arguments) throws Exception {
        Path root = Path.of(arguments[1]);
        try (AutoCloseable lock = switch (Kind.valueOf(arguments[0])) {
            case SERVER -> DataDirectory.open(DiskFiles.INSTANCE, root);
            case READER -> DataDirectory.openReadOnly(DiskFiles.INSTANCE, root);
            case BLIND_SERVER -> FileChannel.open(root.resolve("lock"),
                    StandardOpenOption.CREATE, StandardOpenOption.WRITE).tryLock();
        }) {
            System.out.println(lock != null);
            System.in.read();
        } catch (StoreRefusal inUse) {
            System.out.println(false);
        }
    }

    @Override
    public void close() throws IOException {
        process.getOutputStream().close();
        process.onExit().join();
    }
}
