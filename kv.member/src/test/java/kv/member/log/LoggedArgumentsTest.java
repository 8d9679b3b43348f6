package kv.member.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class LoggedArgumentsTest {

    @Test
    void hidesPasswords() {
        assertEquals(
                List.of("--name", "a", "--discovery-password", "<hidden>", "--debug",
                        "-discovery-password=<hidden>", "--discovery-user=me:<hidden>",
                        "--discovery-user", "me"),
                LoggedArguments.of(List.of("--name", "a", "--discovery-password", "s3cret",
                        "--debug", "-discovery-password=a=b", "--discovery-user=me:s3cret",
                        "--discovery-user", "me")));
    }
}
