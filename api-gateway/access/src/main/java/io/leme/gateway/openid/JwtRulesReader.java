package io.leme.gateway.openid;

import io.leme.gateway.admission.AdmissionExpressions.ResultType;
import io.leme.gateway.authn.AccessExpression;
import io.leme.gateway.cel.AccessExpressions;
import io.leme.gateway.cel.EscapedNames;
import io.leme.gateway.configfile.ConfigField;
import io.leme.gateway.openid.UserMapping.Attribute;
import io.leme.machinery.meta.format.NameRules;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/// Reads the audiences, validation rules and claim mappings of one `jwt` of an
/// AuthenticationConfiguration.
final class JwtRulesReader {
    private static final String CLAIM = "claim";
    private static final String EXPRESSION = "expression";
    private static final String ONE_NEEDED = "claim or expression is required";
    private static final Pattern EMAIL = Pattern.compile("\\bclaims[\\s)]*\\.\\??\\s*email\\b");
    private static final Pattern EMAIL_VERIFIED =
            Pattern.compile("\\bclaims[\\s)]*\\.\\??\\s*email_verified\\b");
    private static final Pattern LITERAL_OR_COMMENT =
            Pattern.compile("\"(?:\\\\.|[^\"\\\\])*+\"|'(?:\\\\.|[^'\\\\])*+'|//.*");

    /// A field that is named like the variable.
    private static final Pattern NESTED_CLAIMS =
            Pattern.compile("(?<=[\\w)\\]])\\s*\\.\\??\\s*claims\\b");

    private static final Pattern KEY_PATH = Pattern.compile("[a-z0-9/\\-._~%!$&'()*+,;=:]+");
    private static final Pattern RESERVED = Pattern.compile("(.*\\.)?(k8s|kubernetes)\\.io");

    private final AccessExpressions ofClaims;
    private final AccessExpressions ofUser;

    record Jwt(
            Issuer issuer,
            List<ClaimRule> claimValidationRules,
            Mappings claimMappings,
            List<UserRule> userValidationRules) {}

    record Issuer(
            ConfigField url,
            ConfigField discoveryURL,
            ConfigField certificateAuthority,
            ConfigField audiences,
            ConfigField audienceMatchPolicy,
            ConfigField egressSelectorType) {}

    record ClaimRule(
            ConfigField self,
            ConfigField claim,
            ConfigField requiredValue,
            ConfigField expression,
            ConfigField message) {}

    record UserRule(ConfigField expression, String message) {}

    record Mappings(Prefixed username, Prefixed groups, Uid uid, List<Extra> extra) {}

    record Prefixed(ConfigField self, String claim, ConfigField prefix, ConfigField expression) {}

    record Uid(String claim, ConfigField expression) {}

    record Extra(ConfigField key, ConfigField valueExpression) {}

    /// @param nanoTime limits the time of an evaluation
    JwtRulesReader(LongSupplier nanoTime) {
        this.ofClaims = AccessExpressions.ofClaims(nanoTime);
        this.ofUser = AccessExpressions.ofUser(nanoTime);
    }

    OpenIdClaims read(Jwt jwt) {
        requireVerifiedEmail(jwt);
        Set<String> seen = new HashSet<>();
        return new OpenIdClaims(
                audiences(jwt.issuer),
                claimRules(jwt.claimValidationRules),
                mapping(jwt.claimMappings),
                jwt.userValidationRules.stream()
                        .map(each -> rule(each.expression, each.message, ofUser, seen))
                        .toList());
    }

    private static Set<String> audiences(Issuer issuer) {
        Set<String> audiences = new HashSet<>();
        issuer.audiences.notEmpty("at least one is required");
        issuer.audiences.elements().forEach(each -> each.uniqueText(audiences));
        ConfigField policy = issuer.audienceMatchPolicy;
        if ((policy.hasText() || audiences.size() > 1) && !policy.text().equals("MatchAny")) {
            policy.invalid("must be MatchAny, or empty for a single audience");
        }
        return audiences;
    }

    private List<TokenRule> claimRules(List<ClaimRule> list) {
        Set<String> claims = new HashSet<>();
        Set<String> expressions = new HashSet<>();
        List<TokenRule> rules = new ArrayList<>();
        for (ClaimRule each : list) {
            if (each.claim.hasText()) {
                exclude(each.expression, CLAIM);
                exclude(each.message, CLAIM);
                String claim = each.claim.uniqueText(claims);
                rules.add(TokenRule.requiredClaim(claim, each.requiredValue.text()));
            } else if (each.expression.hasText()) {
                exclude(each.requiredValue, EXPRESSION);
                rules.add(rule(each.expression, each.message.text(), ofClaims, expressions));
            } else {
                each.self.required(ONE_NEEDED);
            }
        }
        return rules;
    }

    private static TokenRule rule(
            ConfigField expression, String message, AccessExpressions language, Set<String> seen) {
        return new TokenRule(
                compile(expression, language, ResultType.BOOLEAN),
                "validation expression '" + expression.uniqueText(seen) + "' failed: " + message);
    }

    private static AccessExpression compile(
            ConfigField field, AccessExpressions language, ResultType type) {
        return EscapedNames.in(field.text(), language.compile(field, type));
    }

    private UserMapping mapping(Mappings mappings) {
        Optional<Attribute> name = prefixed(mappings.username, ResultType.TEXT);
        if (name.isEmpty()) {
            mappings.username.self.required(ONE_NEEDED);
        }
        return new UserMapping(
                name.orElseGet(() -> Attribute.ofClaim("", "")),
                attribute(mappings.uid.claim, "", mappings.uid.expression, ResultType.TEXT),
                prefixed(mappings.groups, ResultType.ANY),
                extra(mappings.extra));
    }

    private Optional<Attribute> prefixed(Prefixed mapping, ResultType type) {
        ConfigField prefix = mapping.prefix;
        if (!mapping.claim.isEmpty() && !prefix.isPresent()) {
            prefix.required(
                    "prefix is required when claim is set. It can be set to an empty string to"
                            + " disable prefixing");
        }
        if (mapping.expression.hasText() && prefix.isPresent()) {
            prefix.invalid("may not be specified when expression is set");
        }
        return attribute(mapping.claim, prefix.text(), mapping.expression, type);
    }

    private Optional<Attribute> attribute(
            String claim, String prefix, ConfigField expression, ResultType type) {
        if (!claim.isEmpty()) {
            exclude(expression, CLAIM);
            return Optional.of(Attribute.ofClaim(claim, prefix));
        }
        return expression.hasText()
                ? Optional.of(new Attribute(compile(expression, ofClaims, type), ""))
                : Optional.empty();
    }

    private Map<String, Attribute> extra(List<Extra> list) {
        Set<String> keys = new HashSet<>();
        Map<String, Attribute> extra = new HashMap<>();
        for (Extra each : list) {
            ConfigField key = each.key;
            String[] parts = key.uniqueText(keys).split("/", 2);
            if (parts.length < 2
                    || !NameRules.dnsSubdomain(parts[0]).isEmpty()
                    || !KEY_PATH.matcher(parts[1]).matches()) {
                key.invalid("must be a lowercase domain-prefixed path (such as \"acme.io/foo\")");
            } else if (RESERVED.matcher(parts[0]).matches()) {
                key.invalid(
                        "k8s.io, kubernetes.io and their subdomains are reserved for Kubernetes"
                                + " use");
            }
            extra.put(
                    key.text(),
                    new Attribute(compile(each.valueExpression, ofClaims, ResultType.ANY), ""));
        }
        return extra;
    }

    /// Many issuers let users enter any address, so a name must not rest on it unchecked.
    private static void requireVerifiedEmail(Jwt jwt) {
        ConfigField name = jwt.claimMappings.username.expression;
        List<String> texts = new ArrayList<>(List.of(name.text()));
        jwt.claimMappings.extra.forEach(each -> texts.add(each.valueExpression.text()));
        jwt.claimValidationRules.forEach(each -> texts.add(each.expression.text()));
        if (selects(name.text(), EMAIL)
                && texts.stream().noneMatch(each -> selects(each, EMAIL_VERIFIED))) {
            name.invalid(
                    "claims.email_verified must be used in this expression, an extra mapping"
                            + " or a claim validation rule when claims.email is used");
        }
    }

    private static boolean selects(String expression, Pattern claim) {
        String code = LITERAL_OR_COMMENT.matcher(expression).replaceAll(" ");
        return claim.matcher(NESTED_CLAIMS.matcher(code).replaceAll("._")).find();
    }

    private static void exclude(ConfigField field, String other) {
        field.check(!field.hasText(), "may not be specified when " + other + " is set");
    }
}
