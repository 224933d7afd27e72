package io.leme.gateway.openid;

import io.leme.common.file.ReloadedFile;
import io.leme.common.jwt.SigningAlgorithm;
import io.leme.gateway.authn.AuthenticationResult;
import io.leme.gateway.authn.Authenticator;
import io.leme.gateway.authn.Credentials;
import io.leme.gateway.authn.TokenScope;
import io.leme.gateway.configfile.ConfigField;
import io.leme.gateway.outbound.EgressProxy;
import io.leme.gateway.outbound.EgressSelector;
import io.leme.gateway.outbound.HttpUrl;
import io.leme.machinery.meta.User;
import io.leme.machinery.pki.PemFiles;
import io.leme.machinery.pki.PkiException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;

/// Authenticates by the issuers of an AuthenticationConfiguration (`--authentication-config`).
public final class AuthenticationFile implements Authenticator {
    private static final int MAX_ISSUERS = 64;
    private static final Set<String> ALGORITHMS = Set.copyOf(SigningAlgorithm.RSA_AND_ECDSA);

    private final LongSupplier nanoTime;
    private final TokenScope scope;
    private final InstantSource clock;
    private final EgressSelector egress;
    private final ReloadedFile<Issuers> current;

    /// @param all tries each of them
    private record Issuers(
            Map<OpenIdIssuer, OpenIdAuthenticator> each,
            Authenticator all,
            Optional<AuthenticationResult> anonymous) {}

    private record Configuration(ConfigField jwt, Anonymous anonymous) {}

    private record Anonymous(ConfigField self, boolean enabled, ConfigField conditions) {}

    private record Condition(String path) {}

    /// The validated content of a file.
    private record Content(
            Map<OpenIdIssuer, OpenIdClaims> issuers, Optional<AuthenticationResult> anonymous) {}

    /// Reads the file, and begins to fetch the keys of its issuers.
    ///
    /// @throws ConfigFileException if it can't be used
    public AuthenticationFile(
            Path file,
            TokenScope scope,
            EgressSelector egress,
            InstantSource clock,
            LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.scope = scope;
        this.egress = egress;
        this.clock = clock;
        this.current = ReloadedFile.of(before -> read(ConfigField.read(file), before), file);
    }

    /// Validates a file without asking its issuers, and returns what [#anonymous] would.
    ///
    /// @throws ConfigFileException if it can't be used
    public static Optional<AuthenticationResult> check(
            Path file, TokenScope scope, EgressSelector egress) {
        ConfigField top = ConfigField.read(file);
        // The expressions are only compiled, which reads no time.
        Content content = content(top, scope, egress, () -> 0);
        top.requireValid();
        return content.anonymous();
    }

    @Override
    public AuthenticationResult authenticate(Credentials credentials) {
        return current.get().all().authenticate(credentials);
    }

    /// The result for requests without credentials, which never changes; empty if the file leaves
    /// it to the flag.
    public Optional<AuthenticationResult> anonymous() {
        return current.get().anonymous();
    }

    /// Applies the file if it has changed and is valid. Unchanged issuers keep their keys.
    public void reload() {
        current.reload();
    }

    private static Content content(
            ConfigField top, TokenScope scope, EgressSelector egress, LongSupplier nanoTime) {
        var rules = new JwtRulesReader(nanoTime);
        var file =
                top.asKind(
                        Configuration.class,
                        "AuthenticationConfiguration",
                        ConfigField.ACCESS_VERSIONS);
        Map<OpenIdIssuer, OpenIdClaims> configured = new LinkedHashMap<>();
        Set<String> urls = new HashSet<>();
        Set<String> discoveryUrls = new HashSet<>();
        for (var jwt : file.jwt.atMost(MAX_ISSUERS).asList(JwtRulesReader.Jwt.class)) {
            configured.put(
                    issuer(jwt.issuer(), scope, egress, urls, discoveryUrls), rules.read(jwt));
        }
        return new Content(
                configured,
                Optional.of(file.anonymous)
                        .filter(each -> each.self.isPresent())
                        .map(AuthenticationFile::readAnonymous));
    }

    private Issuers read(ConfigField top, Optional<Issuers> before) {
        Content content = content(top, scope, egress, nanoTime);
        Optional<AuthenticationResult> anonymous = content.anonymous();
        if (before.isPresent() && !before.get().anonymous().equals(anonymous)) {
            top.at("anonymous").forbidden("changed from initial configuration file");
        }
        top.requireValid();
        Map<OpenIdIssuer, OpenIdAuthenticator> known = before.map(Issuers::each).orElse(Map.of());
        Map<OpenIdIssuer, OpenIdAuthenticator> started = new LinkedHashMap<>();
        content.issuers()
                .forEach((issuer, claims) -> {
                    OpenIdAuthenticator old = known.get(issuer);
                    started.put(
                            issuer,
                            old == null
                                    ? OpenIdAuthenticator.start(issuer, claims, scope, clock)
                                    : old.with(claims));
                });
        return new Issuers(
                started, Authenticator.firstOf(List.copyOf(started.values())), anonymous);
    }

    private static OpenIdIssuer issuer(
            JwtRulesReader.Issuer issuer,
            TokenScope scope,
            EgressSelector egress,
            Set<String> urls,
            Set<String> discoveryUrls) {

        String url = url(issuer.url(), urls);
        if (scope.issuers().contains(url)) {
            issuer.url()
                    .invalid("URL must not overlap with disallowed issuers: " + scope.issuers());
        }
        ConfigField discovery = issuer.discoveryURL();
        if (discovery.hasText()
                && url(discovery, discoveryUrls)
                        .replaceFirst("/+$", "")
                        .equals(url.replaceFirst("/+$", ""))) {
            discovery.invalid("discoveryURL must be different from URL");
        }
        return new OpenIdIssuer(
                url,
                discovery.text(),
                authorities(issuer.certificateAuthority()),
                ALGORITHMS,
                proxy(issuer.egressSelectorType(), egress));
    }

    private static Optional<EgressProxy> proxy(ConfigField type, EgressSelector egress) {
        if (List.of(EgressSelector.CONTROL_PLANE, EgressSelector.CLUSTER).contains(type.text())) {
            type.check(
                    egress.selections().containsKey(type.text()),
                    "is not configured in --egress-selector-config-file");
        } else {
            type.check(!type.hasText(), "egress selector must be either controlplane or cluster");
        }
        return egress.proxy(type.text());
    }

    private static String url(ConfigField field, Set<String> seen) {
        String text = field.uniqueText(seen);
        if (field.hasText() && !text.startsWith("https://")) {
            field.invalidWithoutValue("URL scheme must be https");
        } else if (field.parsed(HttpUrl::parse).flatMap(HttpUrl::user).isPresent()
                || text.contains("?")
                || text.contains("#")) {
            field.invalidWithoutValue(
                    "URL must not contain a username, password, query or fragment");
        }
        return text;
    }

    private static List<X509Certificate> authorities(ConfigField field) {
        try {
            return field.hasText() ? PemFiles.certificates(field.path(), field.text()) : List.of();
        } catch (PkiException _) {
            field.required("certificates in PEM");
            return List.of();
        }
    }

    private static AuthenticationResult readAnonymous(Anonymous anonymous) {
        Set<String> paths = new HashSet<>();
        anonymous.conditions.asList(Condition.class).forEach(each -> paths.add(each.path));
        anonymous.conditions.check(
                anonymous.enabled || paths.isEmpty(),
                "enabled should be set to true when conditions are defined");
        return anonymous.enabled && paths.isEmpty()
                ? new AuthenticationResult.Known(User.ANONYMOUS)
                : new AuthenticationResult.AnonymousOn(paths);
    }
}
