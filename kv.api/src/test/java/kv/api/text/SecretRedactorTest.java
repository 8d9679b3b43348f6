package kv.api.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SecretRedactorTest {

    @Test
    void hidesPasswordsInArguments() {
        assertEquals(
                List.of("--name", "a", "--discovery-password", "<hidden>", "--debug",
                        "-discovery-password=<hidden>", "--discovery-user=me:<hidden>",
                        "--discovery-user", "me"),
                SecretRedactor.redactArguments(List.of(
                        "--name", "a", "--discovery-password", "-s3cret",
                        "--debug", "-discovery-password=a=b", "--discovery-user=me:s3cret",
                        "--discovery-user", "me")));
    }

    @Test
    void hidesPasswordsInOptionsOfJavaAndInUrls() {
        assertEquals(
                List.of("-Djavax.net.ssl.keyStorePassword=<hidden>",
                        "-javaagent:a.jar=port=1,password=<hidden>", "--discovery-proxy",
                        "u:<hidden>@p:3128", "--initial-cluster-token=t"),
                SecretRedactor.redactArguments(List.of("-Djavax.net.ssl.keyStorePassword=s3cret",
                        "-javaagent:a.jar=port=1,password=s3cret", "--discovery-proxy",
                        "u:s3cret@p:3128", "--initial-cluster-token=t")));
    }

    @Test
    void hidesOnlyThePasswordOfAUrl() {
        assertEquals("see http://a:1,https://u:<hidden>@b:2,http://v:<hidden>@c/d and a@b",
                SecretRedactor.redactUrls(
                        "see http://a:1,https://u:p@/\"w@b:2,http://v:12@c/d and a@b"));
        Stream.of("http://a:1/b@c", "http://u@a:1", "http://[::1]:1,b@c", "http://a:1 b@c")
                .forEach(text -> assertEquals(text, SecretRedactor.redactUrls(text)));
    }

    @Test
    void showsOnlyHarmlessValuesOfUnknownVariables() {
        assertEquals("2379", SecretRedactor.redactUnknownVariable("ETCD_SERVICE_PORT", "2379"));
        assertEquals("<hidden>",
                SecretRedactor.redactUnknownVariable("ETCD_ROOT_PASSWORD", "1234"));
        assertEquals("<hidden>", SecretRedactor.redactUnknownVariable("ETCD_LOGIN", "s3cret"));
    }
}
