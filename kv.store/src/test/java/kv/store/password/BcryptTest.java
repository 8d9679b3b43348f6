package kv.store.password;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BcryptTest {

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /// The first two hashes were stored by etcd 3.7.1, the others are test vectors of OpenBSD's
    /// bcrypt.
    @ParameterizedTest
    @CsvSource({
        "rpw, $2a$10$UXpY6yCwK/YRgpOdEqYd1ewvUWWGU9whurA0umRqyb1wP2hCThxTi",
        "alice-pw, $2a$10$wvpV7Pl.LD/XmcB.J1n27OwcY9hQA6MMYiNbM6FyPF4yD0oqta2ia",
        "'', $2a$06$DCq7YPn5Rq63x1Lad4cll.TV4S6ytwfsfvkgY8jIucDrjc8deX1s.",
        "abc, $2a$06$If6bvum7DFjUnE9p2uDeDu0YHzrHM6tf.iqN8.yx.jNN1ILEf7h0i",
        "~!@#$%^&*()      ~!@#$%^&*()PNBFRD, "
                + "$2a$06$fPIsBO8qRqkjj273rfaOI.HtSV9jLDpTbZn782DC6/t7qT67P6FfO"
    })
    void acceptsStandardHashes(String password, String hash) {
        assertTrue(Bcrypt.matches(bytes(password), bytes(hash)));
        assertFalse(Bcrypt.matches(bytes(password + "x"), bytes(hash)));
    }

    /// Among the passwords are empty ones, NUL bytes, and 72 and 80 bytes.
    @Test
    void acceptsTheHashesOfEtcdAndOfReleasedVersions() throws IOException {
        List<String> lines = Files.readAllLines(
                Path.of(System.getProperty("kvd.root"), "tests/golden/logins/hashes.tsv"));
        for (String line : lines.subList(1, lines.size())) {
            String[] columns = line.split("\t");
            byte[] password = HexFormat.of().parseHex(columns[1]);
            assertTrue(Bcrypt.matches(password, bytes(columns[2])), line);
            byte[] longer = Arrays.copyOf(password, password.length + 1);
            longer[password.length] = 'x';
            assertEquals(password.length >= Bcrypt.MAX_PASSWORD_BYTES,
                    Bcrypt.matches(longer, bytes(columns[2])), line);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"2", "2b", "2x", "2y"})
    void acceptsOtherVersions(String version) {
        assertTrue(Bcrypt.matches(bytes("abc"), bytes(
                "$" + version + "$06$If6bvum7DFjUnE9p2uDeDu0YHzrHM6tf.iqN8.yx.jNN1ILEf7h0i")));
    }

    /// Some programs leave the unused bits of the salt's last character set.
    @Test
    void ignoresTheUnusedBitsOfTheSalt() {
        assertTrue(Bcrypt.matches(bytes("abc"),
                bytes("$2a$06$If6bvum7DFjUnE9p2uDeDv0YHzrHM6tf.iqN8.yx.jNN1ILEf7h0i")));
    }

    @Test
    void createsStandardHashes() {
        byte[] salt = HexFormat.of().parseHex("144b3d691a7b4ecf39cf735c7fa7a79c");
        assertEquals("$2a$06$DCq7YPn5Rq63x1Lad4cll.TV4S6ytwfsfvkgY8jIucDrjc8deX1s.",
                new String(Bcrypt.hash(new byte[0], 6, salt), StandardCharsets.US_ASCII));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "x", "$2a$06$", "not a bcrypt hash", "$2a$99$",
        "$1$06$DCq7YPn5Rq63x1Lad4cll.TV4S6ytwfsfvkgY8jIucDrjc8deX1s.",
        "$2a$06$DCq7YPn5Rq63x1Lad4cll.TV4S6ytwfsfvkgY8jIucDrjc8deX1!"})
    void findsNoPasswordRightForWhatIsNotAHash(String hash) {
        assertFalse(Bcrypt.matches(new byte[0], bytes(hash)));
    }

    @Test
    void rejectsPasswordsAboveTheLengthLimit() {
        byte[] salt = new byte[Bcrypt.SALT_BYTES];
        byte[] longest = Bcrypt.hash(bytes("p".repeat(72)), Bcrypt.MIN_COST, salt);
        assertTrue(Bcrypt.matches(bytes("p".repeat(72)), longest));
        assertFalse(Bcrypt.matches(bytes("p".repeat(71)), longest));
        assertThrows(IllegalArgumentException.class,
                () -> Bcrypt.hash(bytes("p".repeat(73)), Bcrypt.MIN_COST, salt));
    }
}
