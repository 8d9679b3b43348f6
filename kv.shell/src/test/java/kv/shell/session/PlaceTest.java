package kv.shell.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlaceTest {

    private final Place place = new Place();

    @ParameterizedTest
    @CsvSource({"db,/prod/app/db", "'',/prod/app/", "/etc,/etc", "../db,/prod/db", "..,/prod/",
        "../../../db,/db", "./..,/prod/", "a/../b,/prod/app/a/../b", "..db,/prod/app/..db"})
    void keysAreRelative(String typed, String key) {
        place.enter("/prod/app");
        assertEquals(key, place.key(typed));
    }

    @ParameterizedTest
    @CsvSource({"db", "/db", "../db", "./db", "''"})
    void keysAtTheTopAreUsedAsTyped(String typed) {
        assertEquals(typed, place.key(typed));
    }

    @ParameterizedTest
    @CsvSource({"..,/prod/", "../..,/", "/,/", ".,/prod/app/", "'',/prod/app/",
        "db,/prod/app/db/", "fruit,/prod/app/fruit/", "/etc/,/etc/"})
    void foldersEndWithASeparator(String typed, String folder) {
        place.enter("/prod/app/");
        place.enter(typed);
        assertEquals(folder, place.prefix());
    }

    @Test
    void keysNeedNoSeparatorAtTheBeginning() {
        place.enter("fruit");
        assertEquals("fruit/apple", place.key("apple"));
        assertEquals("vegetable", place.key("../vegetable"));
    }

    @Test
    void aCopyStaysWhereItIs() {
        place.enter("a");
        Place copy = place.copy();
        place.enter("b");
        assertEquals("a/", copy.prefix());
        assertEquals("a/b/", place.prefix());
    }

    @Test
    void anEmptyEndOfARangeStaysEmpty() {
        place.enter("/b");
        assertEquals(List.of("/a", ""), place.keys(List.of("/a", "")));
    }
}
