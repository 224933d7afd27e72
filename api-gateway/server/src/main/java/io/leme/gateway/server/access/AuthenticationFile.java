package io.leme.gateway.server.access;

import io.leme.common.jwt.SigningAlgorithm;
import io.leme.gateway.authn.AuthenticationResult;
import io.leme.gateway.authn.Authenticator;
import io.leme.gateway.authn.Credentials;
import io.leme.gateway.authn.TokenScope;
import io.leme.gateway.authn.openid.OpenIdAuthenticator;
import io.leme.gateway.authn.openid.OpenIdClaims;
import io.leme.gateway.authn.openid.OpenIdIssuer;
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
    private final ReloadedFile<Issuers> current;

    /// @param all tries each of them
    private record Issuers(
            Map<OpenIdIssuer, OpenIdAuthenticator> each,
            Authenticator all,
            Optional<AuthenticationResult> anonymous) {}

    /// The content of a file.
    private record Content(
            Map<OpenIdIssuer, OpenIdClaims> issuers, Optional<AuthenticationResult> anonymous) {}

    /// Reads the file, and begins to fetch the keys of its issuers.
    ///
    /// @throws AccessFileException if it can't be used
    public AuthenticationFile(
            Path file, TokenScope scope, InstantSource clock, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.scope = scope;
        this.clock = clock;
        this.current = new ReloadedFile<>(file, this::read);
    }

    /// Validates a file without asking its issuers, and returns what [#anonymous] would.
    ///
    /// @throws AccessFileException if it can't be used
    public static Optional<AuthenticationResult> check(Path file, TokenScope scope) {
        ConfigField top = ConfigField.parse(file, ReloadedFile.read(file));
        // The expressions are only compiled, which reads no time.
        Content content = content(top, scope, () -> 0);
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

    private static Content content(ConfigField top, TokenScope scope, LongSupplier nanoTime) {
        var rules = new JwtRulesReader(nanoTime);
        top.only("apiVersion", "kind", "jwt", "anonymous")
                .requireKind("AuthenticationConfiguration");
        Map<OpenIdIssuer, OpenIdClaims> configured = new LinkedHashMap<>();
        Set<String> urls = new HashSet<>();
        Set<String> discoveryUrls = new HashSet<>();
        for (ConfigField jwt : top.at("jwt").elements(MAX_ISSUERS)) {
            jwt.only("issuer", "claimValidationRules", "claimMappings", "userValidationRules");
            configured.put(issuer(jwt.at("issuer"), scope, urls, discoveryUrls), rules.read(jwt));
        }
        Optional<AuthenticationResult> anonymous =
                Optional.of(top.at("anonymous"))
                        .filter(ConfigField::isPresent)
                        .map(AuthenticationFile::readAnonymous);
        return new Content(configured, anonymous);
    }

    private Issuers read(ConfigField top, Optional<Issuers> before) {
        Content content = content(top, scope, nanoTime);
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
            ConfigField issuer, TokenScope scope, Set<String> urls, Set<String> discoveryUrls) {
        issuer.only(
                "url",
                "discoveryURL",
                "certificateAuthority",
                "audiences",
                "audienceMatchPolicy",
                "egressSelectorType");
        String url = url(issuer.at("url"), urls);
        if (scope.issuers().contains(url)) {
            issuer.at("url")
                    .invalid("URL must not overlap with disallowed issuers: " + scope.issuers());
        }
        ConfigField discovery = issuer.at("discoveryURL");
        if (discovery.hasText()
                && url(discovery, discoveryUrls)
                        .replaceFirst("/+$", "")
                        .equals(url.replaceFirst("/+$", ""))) {
            discovery.invalid("discoveryURL must be different from URL");
        }
        if (issuer.at("egressSelectorType").hasText()) {
            issuer.at("egressSelectorType").forbidden("the gateway has no egress selector");
        }
        return new OpenIdIssuer(
                url, discovery.text(), authorities(issuer.at("certificateAuthority")), ALGORITHMS);
    }

    private static String url(ConfigField field, Set<String> seen) {
        String text = field.uniqueText(seen);
        if (field.hasText() && !text.startsWith("https://")) {
            field.invalidWithoutValue("URL scheme must be https");
        } else if (KubeconfigCluster.url(field, HttpUrl::parse).flatMap(HttpUrl::user).isPresent()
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

    private static AuthenticationResult readAnonymous(ConfigField anonymous) {
        ConfigField conditions = anonymous.only("enabled", "conditions").at("conditions");
        Set<String> paths = new HashSet<>();
        conditions.elements().forEach(each -> paths.add(each.only("path").at("path").text()));
        boolean enabled = anonymous.at("enabled").flag(false);
        if (!enabled && !paths.isEmpty()) {
            conditions.invalid("enabled should be set to true when conditions are defined");
        }
        return enabled && paths.isEmpty()
                ? new AuthenticationResult.Known(User.ANONYMOUS)
                : new AuthenticationResult.AnonymousOn(paths);
    }
}
