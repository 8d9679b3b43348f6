package kv.plugin.auth.oidc;

import com.nimbusds.jwt.JWTClaimsSet;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kv.api.spi.authentication.Verdict;

/// Maps the claims of a token, whose issuer and signature are verified, to a user.
///
/// @param audiences the token must be meant for one of them
/// @param usernameClaim the claim that names the user
/// @param usernamePrefix the text that is put before the user's name
/// @param requiredClaims claims that a token must have, with their values
/// @param clockSkew how far the issuer's clock may be ahead. The skew never prolongs a token
record ClaimRules(List<String> audiences, String usernameClaim, String usernamePrefix,
        Map<String, String> requiredClaims, Duration clockSkew) {

    private static final String EMAIL_VERIFIED = "email_verified";

    Verdict judge(JWTClaimsSet claims, Instant now) {
        if (!(claims.getClaim(usernameClaim) instanceof String name) || name.isEmpty()) {
            return new Verdict.Invalid("the token has no text in the claim " + usernameClaim);
        }
        return findTimeError(claims, now).or(() -> findClaimError(claims))
                .<Verdict>map(why -> new Verdict.Invalid("the token of " + name + " " + why))
                .orElseGet(() -> new Verdict.Valid(
                        usernamePrefix + name, claims.getExpirationTime().toInstant()));
    }

    private Optional<String> findTimeError(JWTClaimsSet claims, Instant now) {
        if (claims.getExpirationTime() == null) {
            return Optional.of("has no claim exp");
        }
        Instant expiry = claims.getExpirationTime().toInstant();
        if (!now.isBefore(expiry)) {
            return Optional.of("expired at " + expiry);
        }
        return Optional.ofNullable(claims.getNotBeforeTime()).map(time -> time.toInstant())
                .filter(now.plus(clockSkew)::isBefore)
                .map(start -> "is not valid before " + start + "; compare the clocks");
    }

    private Optional<String> findClaimError(JWTClaimsSet claims) {
        if (audiences.stream().noneMatch(claims.getAudience()::contains)) {
            return Optional.of("is for " + claims.getAudience() + ", not for one of " + audiences);
        }
        // Issuers that know only verified addresses leave `email_verified` out.
        if (usernameClaim.equals("email") && claims.getClaims().containsKey(EMAIL_VERIFIED)
                && !Boolean.TRUE.equals(claims.getClaim(EMAIL_VERIFIED))) {
            return Optional.of("has an address that is not verified");
        }
        return requiredClaims.entrySet().stream()
                .filter(claim -> !claim.getValue().equals(claims.getClaim(claim.getKey())))
                .findFirst().map(claim -> "lacks the required claim " + claim);
    }
}
