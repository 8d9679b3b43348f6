package kv.transport.tls.chain;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// A generated chain in the files `sent.pem`, `key.pem` and `trusted.pem` of a folder.
///
/// Its recipe begins with its certificates from the top, such as `root>mid>leaf`. Each further word
/// gives one of them a trait, as in `mid:days=-2,-1`, or is the `host=` that a client connects to.
/// `old` is another certificate with the name and key of the one after it.
///
/// @param recipe describes the chain
/// @param folder has the files
record GeneratedChain(String recipe, Path folder) {

    /// Creates the files.
    ///
    /// @param folder its name makes the names of the certificates unique
    static GeneratedChain write(String recipe, Path folder) {
        List<String> words = List.of(recipe.split(" "));
        Map<String, CertificateDraft> drafts =
                drafts(words.getFirst(), folder.getFileName().toString());
        words.stream().skip(1).filter(word -> !word.startsWith("host=")).forEach(word -> {
            String[] parts = word.split(":", 2);
            CertificateTraits.apply(drafts.get(parts[0]), parts[1]);
        });
        var chain = new GeneratedChain(recipe, folder);
        try {
            chain.save(new ArrayList<>(drafts.values()).reversed());
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException(recipe, e);
        }
        return chain;
    }

    private static Map<String, CertificateDraft> drafts(String shape, String suffix) {
        Map<String, CertificateDraft> drafts = new LinkedHashMap<>();
        List<String> levels = List.of(shape.split(">"));
        CertificateDraft above = null;
        for (String level : levels) {
            String like = level.equals("old") ? levels.get(levels.indexOf(level) + 1) : level;
            // The signatures of short RSA keys are by far the quickest to verify.
            CertificateDraft draft =
                    new CertificateDraft(like + suffix, SigningKey.of("RSA 1024 " + like));
            CertificateTraits.apply(draft, "subject=plain");
            CertificateTraits.apply(draft,
                    level.equals("leaf") ? "names=ip:127.0.0.1,dns:a.kv.test" : "ca=true");
            draft.issuer = above == null ? draft : above;
            draft.trusted = above == null;
            draft.sent = above != null || level.equals("leaf");
            drafts.put(level, draft);
            above = level.equals("old") ? above : draft;
        }
        return drafts;
    }

    private void save(List<CertificateDraft> drafts) throws GeneralSecurityException, IOException {
        Map<CertificateDraft, String> signed = new LinkedHashMap<>();
        for (CertificateDraft draft : drafts) {
            signed.put(draft, pem("CERTIFICATE", draft.sign()));
        }
        Files.createDirectories(folder);
        Files.writeString(folder.resolve("sent.pem"), join(signed, draft -> draft.sent));
        Files.writeString(folder.resolve("trusted.pem"), join(signed, draft -> draft.trusted));
        Files.writeString(folder.resolve("key.pem"),
                pem("PRIVATE KEY", drafts.getFirst().signer.keys().getPrivate().getEncoded()));
        Files.writeString(folder.resolve("recipe"), recipe);
    }

    private static String join(Map<CertificateDraft, String> signed,
            Predicate<CertificateDraft> wanted) {
        return String.join("", signed.keySet().stream().filter(wanted).map(signed::get).toList());
    }

    private static String pem(String label, byte[] content) {
        return "-----BEGIN " + label + "-----\n" + Base64.getMimeEncoder().encodeToString(content)
                + "\n-----END " + label + "-----\n";
    }

    /// The host that a client expects if a server presents the chain.
    String host() {
        return recipe.contains(" host=") ? recipe.replaceAll(".* host=", "") : "127.0.0.1";
    }
}
