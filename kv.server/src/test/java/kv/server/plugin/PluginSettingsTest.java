package kv.server.plugin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.net.URI;
import java.util.List;
import java.util.Map;
import kv.api.spi.plugin.Setting;
import kv.member.config.RefusedStart;
import org.junit.jupiter.api.Test;

class PluginSettingsTest {

    private static String problem(Setting<?> setting, String text) {
        var settings = new PluginSettings("p", List.of(setting), Map.of(setting.key(), text));
        return assertThrows(RefusedStart.class, settings::check).reason()
                .replaceFirst("(?s).* is invalid: ", "");
    }

    @Test
    void aRefusalHidesTheValueThatAParserQuotes() {
        assertEquals("Illegal character in query at index 15: <hidden>",
                problem(Setting.of("url", "", URI::create), "https://a?key=x y"));
    }

    @Test
    void aRefusalKeepsTheRuleOfAParser() {
        assertEquals("it must be true or false", problem(Setting.bool("on", ""), "fals"));
        assertEquals("it must be a whole number from 1 to 10",
                problem(Setting.number("n", "", 1, 10), "0"));
        assertEquals("it must be true or false", problem(Setting.bool("on", ""), ""));
    }
}
