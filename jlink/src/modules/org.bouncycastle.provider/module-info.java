// Replaces Bouncy Castle's module descriptor, which provides java.security.Provider. With that
// descriptor, the JDK would create Bouncy Castle's providers, with hundreds of classes, whenever it
// searches all providers for an algorithm.
module org.bouncycastle.provider {
    requires java.logging;
    requires java.naming;
    requires java.sql;

    exports org.bouncycastle.asn1;
    exports org.bouncycastle.asn1.nist;
    exports org.bouncycastle.asn1.pkcs;
    exports org.bouncycastle.asn1.sec;
    exports org.bouncycastle.asn1.x500;
    exports org.bouncycastle.asn1.x509;
    exports org.bouncycastle.asn1.x9;
    exports org.bouncycastle.crypto;
    exports org.bouncycastle.crypto.generators;
    exports org.bouncycastle.crypto.params;
    exports org.bouncycastle.jcajce.provider.asymmetric.x509;
    exports org.bouncycastle.math.ec;
    exports org.bouncycastle.util;
    exports org.bouncycastle.util.io.pem;
}
