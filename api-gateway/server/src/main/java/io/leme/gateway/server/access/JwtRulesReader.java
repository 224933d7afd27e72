package io.leme.gateway.server.access;

import io.leme.gateway.admission.AdmissionExpressions.ResultType;
import io.leme.gateway.authn.AccessExpression;
import io.leme.gateway.authn.openid.OpenIdClaims;
import io.leme.gateway.authn.openid.TokenRule;
import io.leme.gateway.authn.openid.UserMapping;
import io.leme.gateway.authn.openid.UserMapping.Attribute;
import io.leme.gateway.cel.AccessExpressions;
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
    private static final String MESSAGE = "message";
    private static final String PREFIX = "prefix";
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

    /// @param nanoTime limits the time of an evaluation
    JwtRulesReader(LongSupplier nanoTime) {
        this.ofClaims = AccessExpressions.ofClaims(nanoTime);
        this.ofUser = AccessExpressions.ofUser(nanoTime);
    }

    OpenIdClaims read(ConfigField jwt) {
        requireVerifiedEmail(jwt);
        return new OpenIdClaims(
                audiences(jwt.at("issuer")),
                claimRules(jwt.at("claimValidationRules")),
                mapping(jwt.at("claimMappings")),
                userRules(jwt.at("userValidationRules")));
    }

    private static Set<String> audiences(ConfigField issuer) {
        Set<String> audiences = new HashSet<>();
        issuer.at("audiences").elements().forEach(each -> each.uniqueText(audiences));
        if (audiences.isEmpty()) {
            issuer.at("audiences").required("at least one is required");
        }
        ConfigField policy = issuer.at("audienceMatchPolicy");
        if ((policy.hasText() || audiences.size() > 1) && !policy.text().equals("MatchAny")) {
            policy.invalid("must be MatchAny, or empty for a single audience");
        }
        return audiences;
    }

    private List<TokenRule> claimRules(ConfigField list) {
        Set<String> claims = new HashSet<>();
        Set<String> expressions = new HashSet<>();
        List<TokenRule> rules = new ArrayList<>();
        for (ConfigField each : list.elements()) {
            ConfigField value =
                    each.only(CLAIM, "requiredValue", EXPRESSION, MESSAGE).at("requiredValue");
            if (each.at(CLAIM).hasText()) {
                exclude(each.at(EXPRESSION), CLAIM);
                exclude(each.at(MESSAGE), CLAIM);
                rules.add(TokenRule.requiredClaim(each.at(CLAIM).uniqueText(claims), value.text()));
            } else if (each.at(EXPRESSION).hasText()) {
                exclude(value, EXPRESSION);
                rules.add(rule(each, ofClaims, expressions));
            } else {
                each.required(ONE_NEEDED);
            }
        }
        return rules;
    }

    private List<TokenRule> userRules(ConfigField list) {
        Set<String> expressions = new HashSet<>();
        return list.elements().stream()
                .map(each -> rule(each.only(EXPRESSION, MESSAGE), ofUser, expressions))
                .toList();
    }

    private static TokenRule rule(ConfigField rule, AccessExpressions language, Set<String> seen) {
        ConfigField expression = rule.at(EXPRESSION);
        return new TokenRule(
                compile(expression, language, ResultType.BOOLEAN),
                "validation expression '%s' failed: %s"
                        .formatted(expression.uniqueText(seen), rule.at(MESSAGE).text()));
    }

    private static AccessExpression compile(
            ConfigField field, AccessExpressions language, ResultType type) {
        return EscapedNames.in(field.text(), field.expression(language, type));
    }

    private UserMapping mapping(ConfigField mappings) {
        mappings.only("username", "groups", "uid", "extra");
        Optional<Attribute> name = prefixed(mappings.at("username"), ResultType.TEXT);
        if (name.isEmpty()) {
            mappings.at("username").required(ONE_NEEDED);
        }
        return new UserMapping(
                name.orElseGet(() -> Attribute.ofClaim("", "")),
                attribute(mappings.at("uid").only(CLAIM, EXPRESSION), ResultType.TEXT),
                prefixed(mappings.at("groups"), ResultType.ANY),
                extra(mappings.at("extra")));
    }

    private Optional<Attribute> prefixed(ConfigField mapping, ResultType type) {
        ConfigField prefix = mapping.only(CLAIM, PREFIX, EXPRESSION).at(PREFIX);
        if (mapping.at(CLAIM).hasText() && !prefix.isPresent()) {
            prefix.required(
                    "prefix is required when claim is set. It can be set to an empty string to"
                            + " disable prefixing");
        }
        if (mapping.at(EXPRESSION).hasText() && prefix.isPresent()) {
            prefix.invalid("may not be specified when expression is set");
        }
        return attribute(mapping, type);
    }

    private Optional<Attribute> attribute(ConfigField mapping, ResultType type) {
        ConfigField expression = mapping.at(EXPRESSION);
        if (mapping.at(CLAIM).hasText()) {
            exclude(expression, CLAIM);
            return Optional.of(
                    Attribute.ofClaim(mapping.at(CLAIM).text(), mapping.at(PREFIX).text()));
        }
        return expression.hasText()
                ? Optional.of(new Attribute(compile(expression, ofClaims, type), ""))
                : Optional.empty();
    }

    private Map<String, Attribute> extra(ConfigField list) {
        Set<String> keys = new HashSet<>();
        Map<String, Attribute> extra = new HashMap<>();
        for (ConfigField each : list.elements()) {
            ConfigField key = each.only("key", "valueExpression").at("key");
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
                    new Attribute(
                            compile(each.at("valueExpression"), ofClaims, ResultType.ANY), ""));
        }
        return extra;
    }

    /// Many issuers let users enter any address, so a name must not rest on it unchecked.
    private static void requireVerifiedEmail(ConfigField jwt) {
        ConfigField mappings = jwt.at("claimMappings");
        ConfigField name = mappings.at("username").at(EXPRESSION);
        List<String> texts = new ArrayList<>(List.of(name.text()));
        texts.addAll(mappings.value().findValuesAsText("valueExpression"));
        texts.addAll(jwt.at("claimValidationRules").value().findValuesAsText(EXPRESSION));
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
        if (field.hasText()) {
            field.invalid("may not be specified when " + other + " is set");
        }
    }
}
