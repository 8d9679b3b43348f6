package kv.transport.tls.chain;

import java.math.BigInteger;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x509.Extension;

/// The certificate policies of a certificate, and its limits on those below it (RFC 5280, section
/// 6.1). A limit is the number of certificates that may follow before it applies.
///
/// @param policyIds the policies of the certificate
/// @param mappings for each policy, the policies that are equivalent to it below this certificate
/// @param explicitPolicyLimit the limit after which a valid policy is required
/// @param policyMappingLimit the limit after which policy mappings are not allowed
/// @param anyPolicyLimit the limit after which `anyPolicy` no longer matches
record CertificatePolicies(Set<String> policyIds, Map<String, Set<String>> mappings,
        int explicitPolicyLimit, int policyMappingLimit, int anyPolicyLimit) {

    private static final String ANY_POLICY = "2.5.29.32.0";
    private static final int NO_LIMIT = Integer.MAX_VALUE;

    static CertificatePolicies read(ExtensionReader extensions) throws CertificateException {
        List<Integer> limits = extensions.read(Extension.policyConstraints, "Policy Constraints",
                value -> List.of(limit(value, 0), limit(value, 1)))
                .orElse(List.of(NO_LIMIT, NO_LIMIT));
        return new CertificatePolicies(
                extensions.read(Extension.certificatePolicies, "Certificate Policies",
                        CertificatePolicies::distinct).orElse(Set.of()),
                extensions.read(Extension.policyMappings, "Policy Mappings",
                        CertificatePolicies::mappings).orElse(Map.of()),
                limits.getFirst(), limits.getLast(),
                extensions.read(Extension.inhibitAnyPolicy, "Inhibit Any Policy",
                        value -> limit(ASN1Integer.getInstance(value).getValue()))
                        .orElse(NO_LIMIT));
    }

    private static Set<String> distinct(ASN1Encodable extension) {
        List<String> all = Asn1.elements(extension).stream().map(one -> id(one, 0)).toList();
        Set<String> distinct = Set.copyOf(all);
        Asn1.require(distinct.size() == all.size(), "a policy occurs twice");
        return distinct;
    }

    private static Map<String, Set<String>> mappings(ASN1Encodable extension) {
        return Asn1.elements(extension).stream().collect(Collectors.groupingBy(
                pair -> id(pair, 0), Collectors.mapping(pair -> id(pair, 1), Collectors.toSet())));
    }

    private static String id(ASN1Encodable sequence, int index) {
        return ASN1ObjectIdentifier.getInstance(Asn1.elements(sequence).get(index)).getId();
    }

    private static int limit(ASN1Encodable constraints, int tag) {
        return Asn1.elements(constraints).stream().filter(value -> Asn1.hasPrimitiveTag(value, tag))
                .findFirst().map(value -> limit(new BigInteger(Asn1.taggedBytes(value))))
                .orElse(NO_LIMIT);
    }

    private static int limit(BigInteger number) {
        return number.signum() < 0 ? NO_LIMIT : Math.clamp(number.longValueExact(), 0, NO_LIMIT);
    }

    /// Whether a path has a policy that is valid throughout, or needs none. No particular policy is
    /// asked for, so one level of the RFC's tree of policies is enough.
    ///
    /// @param path from the certificate below the trusted one down to the peer's own
    static boolean areSatisfiedBy(List<CertificateFields> path) {
        CertificatePolicies expected =
                new CertificatePolicies(Set.of(ANY_POLICY), Map.of(), NO_LIMIT, NO_LIMIT, NO_LIMIT);
        for (CertificateFields authority : path.subList(0, path.size() - 1)) {
            if (expected.policyMappingLimit > 0 && authority.policies().mapsAnyPolicy()) {
                return false;
            }
            expected = expected.expectedBelow(authority.policies(), authority.isSelfIssued());
        }
        CertificatePolicies last = path.getLast().policies();
        return expected.explicitPolicyLimit > 1 && last.explicitPolicyLimit > 0
                || !expected.validPoliciesOf(last, false).isEmpty();
    }

    private boolean mapsAnyPolicy() {
        return mappings.containsKey(ANY_POLICY)
                || mappings.values().stream().anyMatch(targets -> targets.contains(ANY_POLICY));
    }

    /// The policies of the next certificate in the path that are valid under these expected
    /// policies.
    private Set<String> validPoliciesOf(CertificatePolicies next, boolean selfIssued) {
        Set<String> valid = next.policyIds.stream()
                .filter(id -> !id.equals(ANY_POLICY)
                        && (policyIds.contains(id) || policyIds.contains(ANY_POLICY)))
                .collect(Collectors.toSet());
        if (next.policyIds.contains(ANY_POLICY) && (anyPolicyLimit > 0 || selfIssued)) {
            valid.addAll(policyIds);
        }
        return valid;
    }

    /// The policies and limits that apply to the certificate below `next` in the path.
    private CertificatePolicies expectedBelow(CertificatePolicies next, boolean selfIssued) {
        Set<String> mapped = validPoliciesOf(next, selfIssued).stream()
                .filter(id -> policyMappingLimit > 0 || !next.mappings.containsKey(id))
                .flatMap(id -> next.mappings.getOrDefault(id, Set.of(id)).stream())
                .collect(Collectors.toSet());
        int step = selfIssued ? 0 : 1;
        return new CertificatePolicies(mapped, Map.of(),
                Math.min(explicitPolicyLimit - step, next.explicitPolicyLimit),
                Math.min(policyMappingLimit - step, next.policyMappingLimit),
                Math.min(anyPolicyLimit - step, next.anyPolicyLimit));
    }
}
