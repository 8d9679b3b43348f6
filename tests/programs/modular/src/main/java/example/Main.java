package example;

import java.io.IOException;
import java.text.NumberFormat;

/// A program that uses only `kv.bundle` and the JDK.
public final class Main {

    private Main() {
    }

    public static void main(String[] arguments) throws Exception {
        System.out.println("a half: " + NumberFormat.getInstance().format(0.5));
        new ThreeMembers().run(url -> {
            try {
                return ThreeMembers.valueIn(
                        ThreeMembers.post(url, "kv/range", ThreeMembers.request()));
            } catch (IOException | InterruptedException e) {
                throw new IllegalStateException(e);
            }
        });
    }
}
