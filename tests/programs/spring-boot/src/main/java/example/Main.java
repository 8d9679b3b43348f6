package example;

import io.netty.util.Version;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.web.reactive.function.client.WebClient;

/// A web application whose server and client run on the Netty that Spring Boot has chosen.
@SpringBootApplication
public class Main {

    public static void main(String[] arguments) throws Exception {
        try (var context = SpringApplication.run(
                Main.class, "--server.address=127.0.0.1", "--server.port=0")) {
            System.out.println("own Netty: " + Version.identify().get("netty-common"));
            new ThreeMembers().run(url -> ThreeMembers.valueIn(WebClient.create().post()
                    .uri(url.resolve("/v3/kv/range")).bodyValue(ThreeMembers.request())
                    .retrieve().bodyToMono(String.class).block()));
        }
    }
}
