import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/// Creates the certificates for the training run of the AOT cache: the authority `ca.pem`, and
/// `own.pem` with `own.key` for members and shells. This is a program because keytool cannot export
/// a key. The argument is the output folder.
final class Certify {

    private static final String PASSWORD = "training";

    private Certify() {
    }

    public static void main(String[] arguments)
            throws GeneralSecurityException, IOException, InterruptedException {
        Path folder = Files.createDirectories(Path.of(arguments[0]));
        Path file = folder.resolve("keys");
        Files.deleteIfExists(file);
        generate(file, "ca", "-ext", "bc:c");
        generate(file, "own", "-signer", "ca", "-ext", "san=ip:127.0.0.1,dns:localhost",
                "-ext", "ku:c=digitalSignature,keyEncipherment",
                "-ext", "eku=serverAuth,clientAuth");
        KeyStore store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
        write(folder.resolve("ca.pem"), "CERTIFICATE", store.getCertificate("ca").getEncoded());
        write(folder.resolve("own.pem"), "CERTIFICATE", store.getCertificate("own").getEncoded());
        write(folder.resolve("own.key"), "PRIVATE KEY",
                store.getKey("own", PASSWORD.toCharArray()).getEncoded());
    }

    private static void generate(Path store, String name, String... options)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-genkeypair", "-keystore", store.toString(), "-storepass", PASSWORD,
                "-keyalg", "RSA", "-keysize", "2048", "-startdate", "-1d", "-validity", "3",
                "-alias", name, "-dname", "CN=" + name));
        command.addAll(List.of(options));
        if (new ProcessBuilder(command).inheritIO().start().waitFor() != 0) {
            throw new IOException("keytool has failed: " + command);
        }
    }

    private static void write(Path file, String label, byte[] content) throws IOException {
        Files.writeString(file, "-----BEGIN " + label + "-----\n"
                + Base64.getMimeEncoder().encodeToString(content) + "\n-----END " + label
                + "-----\n");
    }
}
