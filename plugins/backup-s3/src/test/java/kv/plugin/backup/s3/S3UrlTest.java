package kv.plugin.backup.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class S3UrlTest {

    private static final String FULL = "s3://b.c/x//y/?endpoint=http://[::1]:9000&region=r";

    private static S3Url parse(String url) {
        return S3Url.parse(URI.create(url));
    }

    @Test
    void anEndpointImpliesThePathStyle() {
        assertEquals(new S3Url("b", "", Optional.empty(), Optional.empty(), false),
                parse("s3://b"));
        assertEquals(new S3Url("b.c", "x/y/", Optional.of(URI.create("http://[::1]:9000")),
                Optional.of("r"), true), parse(FULL));
        assertFalse(parse(FULL + "&path-style=false").pathStyle());
    }

    @Test
    void aRefusalDoesNotRepeatTheUrl() {
        for (String url : List.of("s3://id:hunter2@b", "s3://b?secret=hunter2", "s3:hunter2",
                "s3://b?endpoint=http://id:hunter2@host", "s3://host:9000/b", "s3:///b",
                "s3://b?endpoint=host", "s3://b?region=", "s3://b?path-style=1", "s3://b#c")) {
            assertFalse(assertThrows(IllegalArgumentException.class, () -> parse(url), url)
                    .getMessage().contains("hunter2"));
        }
    }

    @Test
    void changedUrlsAreParsedOrRefused() {
        var random = new Random(1);
        for (int i = 0; i < 2000; i++) {
            var text = new StringBuilder(FULL);
            text.setCharAt(3 + random.nextInt(FULL.length() - 3),
                    "/?&=%:@#[]a".charAt(random.nextInt(11)));
            try {
                String folder = parse(text.toString()).folder();
                assertTrue(folder.matches("([^/]+/)*"), text.toString());
            } catch (IllegalArgumentException _) {
                // any other exception fails the test
            }
        }
    }
}
