package kv.house;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class CaughtExceptionsTest {

    private static final Pattern GSON_LIST = Pattern.compile("catch \\([^)]*JsonParseException"
            + "[^)]*(IllegalState|ClassCast|NullPointer|NumberFormat|UnsupportedOperation)");

    @Test
    void gsonsExceptionsAreNotListed() {
        assertEquals(List.of(), Source.ALL.stream().filter(source -> !source.test())
                .map(Source::file)
                .filter(file -> GSON_LIST.matcher(String.join(" ", Repository.lines(file))).find())
                .map(Repository::name).toList(),
                "Gson reports a value of the wrong shape with many kinds of exceptions, and a list"
                        + " misses one: catch RuntimeException around the reading");
    }
}
