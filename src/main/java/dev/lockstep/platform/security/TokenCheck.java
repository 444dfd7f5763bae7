package dev.lockstep.platform.security;

import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.security.AccessRefusedException.Reason;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jose4j.jwa.AlgorithmConstraints;
import org.jose4j.jwa.AlgorithmConstraints.ConstraintType;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.NumericDate;
import org.jose4j.jwt.consumer.ErrorCodes;
import org.jose4j.jwt.consumer.InvalidJwtException;
import org.jose4j.jwt.consumer.JwtConsumer;
import org.jose4j.jwt.consumer.JwtConsumerBuilder;
import org.jose4j.keys.HmacKey;
import org.jose4j.lang.InvalidAlgorithmException;
import org.jose4j.lang.UnresolvableKeyException;

/** Checks bearer tokens: algorithm, key, signature, times, issuer and audience. Reads the subject and the roles of valid ones. */
final class TokenCheck {
    private static final Set<String> ANY = Set.of("", "*");
    private static final Set<String> SCOPE_CLAIMS = Set.of("scope", "scp");
    /** Errors that a token's claims can have, in the order in which the response names them. */
    private static final Map<Integer, Reason> CLAIM_ERRORS = new LinkedHashMap<>();

    static {
        CLAIM_ERRORS.put(ErrorCodes.EXPIRED, Reason.EXPIRED);
        CLAIM_ERRORS.put(ErrorCodes.NOT_YET_VALID, Reason.NOT_YET_VALID);
        CLAIM_ERRORS.put(ErrorCodes.ISSUED_AT_INVALID_FUTURE, Reason.ISSUED_IN_FUTURE);
        CLAIM_ERRORS.put(ErrorCodes.ISSUER_MISSING, Reason.INVALID_ISSUER);
        CLAIM_ERRORS.put(ErrorCodes.ISSUER_INVALID, Reason.INVALID_ISSUER);
        CLAIM_ERRORS.put(ErrorCodes.AUDIENCE_MISSING, Reason.INVALID_AUDIENCE);
        CLAIM_ERRORS.put(ErrorCodes.AUDIENCE_INVALID, Reason.INVALID_AUDIENCE);
    }

    /**
     * The bearer of a valid token.
     *
     * @param subject the claim {@code sub}; null if there is none
     */
    record User(String subject, Rights rights) {
    }

    private final JwtConsumer consumer;
    private final String roleClaim;
    private final String rolesClaim;
    private final RoleNames roleNames;
    private final TokenKeys keys;
    private final RecentTokens<User> recent = new RecentTokens<>();

    TokenCheck(Settings settings, TokenKeys keys) {
        this.keys = keys;
        String issuer = settings.text(Setting.JWT_ISSUER);
        String audience = settings.text(Setting.JWT_AUDIENCE);
        JwtConsumerBuilder builder = new JwtConsumerBuilder()
            .setVerificationKeyResolver(keys)
            .setJwsAlgorithmConstraints(ConstraintType.PERMIT, keys.algorithms().toArray(String[]::new))
            // encrypted tokens are not supported
            .setJweAlgorithmConstraints(new AlgorithmConstraints(ConstraintType.PERMIT))
            // the start has checked the secret's length; the library would demand more for HS384 and HS512
            .setJwsCustomizer((token, nesting) -> token.setDoKeyValidation(!(token.getKey() instanceof HmacKey)))
            .setAllowedClockSkewInSeconds((int) settings.number(Setting.JWT_CLOCK_SKEW_S))
            .setIssuedAtRestrictions(0, Integer.MAX_VALUE);
        if (!ANY.contains(issuer)) {
            builder.setExpectedIssuer(issuer);
        }
        consumer = (ANY.contains(audience) ? builder.setSkipDefaultAudienceValidation() : builder.setExpectedAudience(audience)).build();
        roleClaim = settings.text(Setting.JWT_ROLES_CLAIM);
        rolesClaim = settings.text(Setting.JWT_ROLES_ARRAY_CLAIM);
        roleNames = new RoleNames(settings);
    }

    RoleNames roleNames() {
        return roleNames;
    }

    User check(String token) throws AccessRefusedException {
        return recent.check(token, NumericDate.now().getValue(), keys.version(), this::verify);
    }

    private User verify(String token) throws AccessRefusedException {
        try {
            JwtClaims claims = consumer.processToClaims(token);
            return new User(subject(claims), rights(claims));
        } catch (InvalidJwtException e) {
            throw new AccessRefusedException(reason(e));
        }
    }

    private static Reason reason(InvalidJwtException e) {
        if (e.getCause() instanceof InvalidAlgorithmException) {
            return Reason.UNSUPPORTED_ALGORITHM;
        }
        if (e.getCause() instanceof PublishedKeys.NeverFetchedException) {
            return Reason.KEYS_UNAVAILABLE;
        }
        if (e.getCause() instanceof UnresolvableKeyException) {
            return Reason.UNKNOWN_KEY_ID;
        }
        boolean hasHeader = e.hasErrorCode(ErrorCodes.JSON_INVALID) || !e.getJwtContext().getJoseObjects().isEmpty();
        return !hasHeader ? Reason.BAD_TOKEN_HEADER : CLAIM_ERRORS.entrySet().stream().filter(error -> e.hasErrorCode(error.getKey()))
            .map(Map.Entry::getValue).findFirst().orElse(Reason.INVALID_SIGNATURE);
    }

    /** The subject is stored with messages, so it must be text that PostgreSQL can store. */
    private static String subject(JwtClaims claims) throws AccessRefusedException {
        String subject = claims.getClaimValueAsString("sub");
        if (subject == null || subject.isEmpty()) {
            return null;
        }
        if (subject.codePoints().anyMatch(c -> c == 0 || c >= Character.MIN_SURROGATE && c <= Character.MAX_SURROGATE)) {
            throw new AccessRefusedException(Reason.INVALID_SIGNATURE);
        }
        return subject;
    }

    /** The claim of this name, or else what the name leads to as a path with dots; null if there is neither. */
    private static Object claim(JwtClaims claims, String name) {
        Object found = claims.getClaimsMap();
        for (String step : claims.hasClaim(name) ? new String[] {name} : name.split("\\.")) {
            found = found instanceof Map<?, ?> object ? object.get(step) : null;
        }
        return found;
    }

    /** Roles with unknown names are ignored. */
    private Rights rights(JwtClaims claims) {
        Object one = claim(claims, roleClaim);
        List<Object> several = new ArrayList<>(claim(claims, rolesClaim) instanceof List<?> list ? list : List.of());
        // OAuth separates scopes by spaces. In any other claim a space is part of a role's name
        Stream.of(roleClaim, rolesClaim).filter(SCOPE_CLAIMS::contains).map(claims::getClaimValue).filter(String.class::isInstance)
            .forEach(scopes -> several.addAll(List.of(((String) scopes).split(" "))));
        several.add(one);
        return roleNames.read(several);
    }
}
