package kv.transport.tls.chain;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The recipes of the chains whose verdicts are recorded. See [GeneratedChain] and
/// [CertificateTraits].
final class ChainRecipes {

    private static final String THREE_LEVELS = "root>mid>leaf";
    private static final List<String> LEVELS = List.of("root", "mid", "leaf");

    /// Certificate traits, each of which is applied to the root, the intermediate and the leaf in
    /// separate chains.
    private static final List<String> TRAITS = """
            key=RSA,512
            key=EC,secp256r1
            key=RSASSA-PSS,1024
            key=EC,secp224r1
            key=EC,secp256k1
            key=EC,secp384r1
            key=EC,secp521r1
            key=Ed25519
            key=Ed448
            signature=SHA1
            signature=SHA512
            signature=EC-SHA512
            signature=broken
            signature=MD5
            signature=EC-SHA1
            signature=PSS32
            signature=PSS20
            days=-2,-1
            days=1,2
            days=-20000,40000
            days=fraction
            serial=-1
            serial=0
            version=1
            version=2
            version=1,extensions
            subject=empty
            subject=unsorted
            subject=unprintable
            subject=bmp
            subject=t61
            subject=universal
            issuer=upper
            issuer=printable
            issuer=empty
            ca=
            ca=true,0
            ca=true,-1
            without=ca
            usage=sign
            usage=encipher
            usage=certify
            usage=none
            purposes=server
            purposes=client
            purposes=any
            purposes=other
            purposes=
            purposes=server,client critical=purposes
            names=dir:a critical=names
            permit=dir:a
            permit=dir:a critical=permit
            permit=dns:kv.test critical=permit
            permit=dns:a..b
            permit=
            unknown=a
            unknown=a critical=unknown
            keyid=a critical=keyid
            issuerid=a
            issuerid=a critical=issuerid
            access=uri:http://a.test critical=access
            crl=uri:http://a.test critical=crl
            crl=relative
            policies=1 critical=policies
            policies=1,1
            require=0
            garbled=usage
            garbled=purposes
            garbled=names
            garbled=keyid
            garbled=access
            garbled=policies
            twice=first
            trusted=true
            """.lines().toList();

    /// Traits of a working chain, which are combined at random.
    private static final List<String> RANDOM_TRAITS = words("""
            key=EC,secp256r1 key=Ed25519 days=-2,-1 days=-9,9 ca=true,1 usage=certify
            usage=encipher purposes=server purposes=client purposes=any permit=dns:kv.test
            exclude=dns:b.kv.test subject=joined keyid=a issuerid=b policies=any trusted=true
            sent=true""");

    /// Constraints, and the names that are tried against each of them.
    private static final List<String> NAME_CONSTRAINT_CASES = """
            dns:kv.test dns:KV.test dns:a.b.kv.test dns:akv.test dns:*.test dns:kv.test. dns:a..b
            dns:.kv.test dns:kv.test dns:*.kv.test
            dns: dns:a.test
            net:127.0.0.0/8 ip:10.0.0.1 ip:::1 dns:a.test
            net:127.0.0.0/255.0.255.0 dns:a.test
            email:a@kv.test email:a@KV.test email:A@kv.test email:"a"@kv.test email:a
            email:kv.test email:a@b.kv.test email:a@test
            uri:kv.test uri:spiffe://a.kv.test:1/b uri:urn:a uri:https://10.0.0.1/ uri:a://test
            """.lines().toList();

    /// Alternative names of a leaf, and the hosts that a client expects. No DNS name is without an
    /// address that matches, so the peer port never has to look one up.
    private static final List<String> HOSTS = """
            ip:127.0.0.1,dns:a.kv.test a.kv.test A.KV.test a.kv.test. b.kv.test kv.test
            ip:127.0.0.1,dns:*.kv.test a.kv.test a.b.kv.test kv.test a_b.kv.test
            ip:127.0.0.1,dns:a*.kv.test,dns:a.*.test,dns:* ab.kv.test a.kv.test a
            ip:127.0.0.1,dns:*.test a.test
            ip:127.0.0.1,dns:stack_store stack_store
            ip:127.0.0.1,dns:a.test. a.test a.test.
            ip:127.0.0.1,dns:10.0.0.1 10.0.0.1
            ip:127.0.0.1,dns:bücher.test 127.0.0.1
            ip:127.0.0.1,dns: 127.0.0.1
            ip:127.0.0.1,ip:short 127.0.0.1
            ip:127.0.0.1,ip:::1 ::1
            ip:127.0.0.2 127.0.0.1 127.0.0.2
            ip:127.0.0.1,uri:relative/path 127.0.0.1
            ip:127.0.0.1,uri:a://b/%zz 127.0.0.1
            ip:127.0.0.1,uri:a://b..c 127.0.0.1
            ip:127.0.0.1,uri:a://b:port 127.0.0.1
            ip:127.0.0.1,email:a 127.0.0.1
            email:a@kv.test 127.0.0.1
            """.lines().toList();

    private static final List<String> OTHERS = """
            root>leaf
            root>leaf root:trusted=false
            root>leaf root:trusted=false root:sent=true
            root>leaf root:ca=true,0
            root>leaf root:version=1 root:signature=SHA1
            root>leaf leaf:without=names leaf:subject=localhost host=localhost
            root>leaf leaf:subject=empty leaf:critical=names
            root>leaf leaf:subject=empty leaf:key=EC,secp256r1
            root>leaf leaf:subject=empty leaf:key=Ed25519
            root>leaf root:keyid=a leaf:issuerid=b
            root>leaf root:permit=dns:kv.test leaf:without=names leaf:subject=root
            root>mid>leaf mid:sent=false
            root>mid>leaf root:permit=dns:kv.test mid:names=dns:a.test
            root>mid>leaf mid:permit=dns:kv.test mid:names=dns:a.test
            root>mid>low>leaf root:ca=true,1
            root>mid>low>leaf root:ca=true,2 mid:ca=true,1 low:ca=true,0
            root>mid>low>leaf mid:ca=true,0
            root>a>b>c>d>e>f>g>h>i>j>leaf
            old>root>leaf old:days=-2,-1
            old>root>leaf root:days=-2,-1
            old>root>leaf old:key=EC,secp256r1
            old>root>leaf root:key=EC,secp256r1 root:trusted=false
            root>old>mid>leaf mid:days=-2,-1
            root>old>mid>leaf mid:purposes=server old:purposes=client
            root>old>mid>leaf mid:permit=dns:other.test
            root>old>mid>leaf mid:issuer=nobody
            root>old>mid>leaf old:serial=-1
            leaf
            leaf leaf:trusted=false
            leaf leaf:days=-2,-1
            leaf leaf:purposes=server
            leaf leaf:signature=SHA1
            leaf leaf:subject=empty leaf:critical=names
            """.lines().toList();

    /// Policy traits of two intermediates. Each line is combined with a leaf that has the policy 1,
    /// 2 or any.
    private static final List<String> POLICIES = """
            mid:require=0 mid:policies=1 low:policies=1
            mid:require=0 mid:policies=any low:policies=any
            mid:require=0 mid:policies=any mid:noany=1 low:policies=any
            mid:require=0 mid:policies=1 low:policies=1 low:map=1,2
            mid:nomap=0 mid:policies=1 low:policies=1 low:map=1,2
            mid:policies=1 low:policies=1 low:map=1,any
            mid:require=2 mid:policies=1 low:policies=1
            mid:require=3 mid:policies=1
            """.lines().toList();

    private ChainRecipes() {
    }

    static List<String> all() {
        List<String> all = new ArrayList<>(List.of(THREE_LEVELS));
        TRAITS.forEach(traits ->
                LEVELS.forEach(level -> all.add(THREE_LEVELS + words(traits).stream()
                        .map(trait -> " " + level + ":" + trait).collect(Collectors.joining()))));
        NAME_CONSTRAINT_CASES.stream().map(ChainRecipes::words).forEach(row -> row.stream().skip(1)
                .forEach(name -> Stream.of("permit", "exclude").forEach(
                        way -> all.add("root>leaf root:" + way + "=" + row.getFirst()
                                + " leaf:names=ip:127.0.0.1," + name))));
        HOSTS.stream().map(ChainRecipes::words).forEach(row -> row.stream().skip(1).forEach(
                host -> all.add("root>leaf leaf:names=" + row.getFirst() + " host=" + host)));
        POLICIES.forEach(traits -> Stream.of("1", "2", "any").forEach(
                policy -> all.add("root>mid>low>leaf " + traits + " leaf:policies=" + policy)));
        all.addAll(OTHERS);
        var random = new Random(1);
        Stream.generate(() -> THREE_LEVELS + LEVELS.stream()
                .map(level -> " " + level + ":"
                        + RANDOM_TRAITS.get(random.nextInt(RANDOM_TRAITS.size())))
                .collect(Collectors.joining())).limit(30).forEach(all::add);
        return all;
    }

    private static List<String> words(String text) {
        return Arrays.asList(text.split("\\s+"));
    }
}
