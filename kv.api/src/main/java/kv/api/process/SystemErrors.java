package kv.api.process;

import java.lang.invoke.MethodHandle;
import java.lang.reflect.Array;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// Translates the operating system's error messages (`strerror`) into English. Any thread.
///
/// Java and the libraries of storage engines do not provide the number of an error, only its text
/// in the language of the process. So this asks the C library for the text of each number that kvd
/// needs to recognise. Of kvd's platforms, only Linux translates them.
public final class SystemErrors {

    private static final long MAX_TEXT_BYTES = 4096;
    private static final Map<Integer, String> ENGLISH_BY_ERRNO = Map.ofEntries(
            Map.entry(1, "Operation not permitted"),
            Map.entry(2, "No such file or directory"),
            Map.entry(5, "Input/output error"),
            Map.entry(12, "Cannot allocate memory"),
            Map.entry(13, "Permission denied"),
            Map.entry(23, "Too many open files in system"),
            Map.entry(24, "Too many open files"),
            Map.entry(28, "No space left on device"),
            Map.entry(30, "Read-only file system"),
            Map.entry(98, "Address already in use"),
            Map.entry(122, "Disk quota exceeded"));

    /// Maps each localized error message to the English one; empty if the locale is English.
    private static final Map<String, String> TRANSLATIONS =
            System.getProperty("os.name").equals("Linux") && !isEnglish(System.getenv())
                    ? loadTranslations() : Map.of();

    private SystemErrors() {
    }

    /// Loads the translations in advance. Loading needs memory and file descriptors, which may be
    /// exhausted by the time an error occurs.
    public static void load() {
        // The first call initializes the class.
    }

    /// Returns the message with each localized system error replaced by its English text.
    public static String inEnglish(String message) {
        String english = message;
        for (Map.Entry<String, String> text : TRANSLATIONS.entrySet()) {
            english = english.replace(text.getKey(), text.getValue());
        }
        return english;
    }

    /// Whether the locale variables select no language but English. In that case no native code is
    /// called, which avoids Java's warning about native access.
    static boolean isEnglish(Map<String, String> environment) {
        String locale = Stream.of("LC_ALL", "LC_MESSAGES", "LANG").map(environment::get)
                .filter(Objects::nonNull).filter(value -> !value.isEmpty()).findFirst().orElse("");
        return Stream.of((locale + ":" + environment.getOrDefault("LANGUAGE", "")).split(":"))
                .allMatch(name -> name.matches("|(C|POSIX|en)([_.@].*)?"));
    }

    private static Map<String, String> loadTranslations() {
        try {
            MethodHandle strerror = linkStrerror();
            Map<String, String> translations = new HashMap<>();
            for (Map.Entry<Integer, String> error : ENGLISH_BY_ERRNO.entrySet()) {
                Object text = strerror.invoke((int) error.getKey());
                translations.put(decode(text), error.getValue());
            }
            return Map.copyOf(translations);
        } catch (Throwable denied) {
            System.getLogger(SystemErrors.class.getName()).log(System.Logger.Level.WARNING,
                    "a full disk and a lack of rights are recognised only in English: "
                            + Objects.requireNonNullElse(denied.getCause(), denied));
            return Map.of();
        }
    }

    /// Uses the foreign API by reflection. Java 21 has the same methods, but as a preview, which a
    /// class may name only if the whole JVM runs with `--enable-preview`.
    private static MethodHandle linkStrerror() throws ReflectiveOperationException {
        Class<?> linkerType = foreign("Linker");
        Object linker = linkerType.getMethod("nativeLinker").invoke(null);
        var address = (Optional<?>) foreign("SymbolLookup").getMethod("find", String.class)
                .invoke(linkerType.getMethod("defaultLookup").invoke(linker), "strerror");
        Object parameters = Array.newInstance(foreign("MemoryLayout"), 1);
        Array.set(parameters, 0, foreign("ValueLayout").getField("JAVA_INT").get(null));
        Object signature = foreign("FunctionDescriptor")
                .getMethod("of", foreign("MemoryLayout"), parameters.getClass())
                .invoke(null, foreign("ValueLayout").getField("ADDRESS").get(null), parameters);
        Object noOptions = Array.newInstance(foreign("Linker$Option"), 0);
        return (MethodHandle) linkerType.getMethod("downcallHandle",
                foreign("MemorySegment"), foreign("FunctionDescriptor"), noOptions.getClass())
                .invoke(linker, address.orElseThrow(), signature, noOptions);
    }

    /// Decodes the C string at a `MemorySegment` in the native encoding.
    private static String decode(Object address) throws ReflectiveOperationException {
        Class<?> segment = foreign("MemorySegment");
        var text = (ByteBuffer) segment.getMethod("asByteBuffer").invoke(
                segment.getMethod("reinterpret", long.class).invoke(address, MAX_TEXT_BYTES));
        int length = 0;
        while (text.get(length) != 0) {
            length++;
        }
        return Charset.forName(System.getProperty("native.encoding"))
                .decode(text.limit(length)).toString();
    }

    private static Class<?> foreign(String name) throws ClassNotFoundException {
        return Class.forName("java.lang.foreign." + name);
    }
}
