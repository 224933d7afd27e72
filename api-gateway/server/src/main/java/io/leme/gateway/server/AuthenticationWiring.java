package io.leme.gateway.server;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.common.file.ReloadedFile;
import io.leme.gateway.authn.AuthenticationResult;
import io.leme.gateway.authn.Authenticator;
import io.leme.gateway.authn.BootstrapTokenAuthenticator;
import io.leme.gateway.authn.CertificateAuthenticator;
import io.leme.gateway.authn.FrontProxyAuthenticator;
import io.leme.gateway.authn.ReloadedTokenFile;
import io.leme.gateway.authn.RevocationCheck;
import io.leme.gateway.authn.ServiceAccountTokens;
import io.leme.gateway.authn.TokenObjects;
import io.leme.gateway.authn.TokenScope;
import io.leme.gateway.authn.TrustedIssuers;
import io.leme.gateway.authn.WebhookTokenAuthenticator;
import io.leme.gateway.config.AnonymousAccess;
import io.leme.gateway.config.ApiSettings;
import io.leme.gateway.config.ApiSettings.TokenNames;
import io.leme.gateway.config.IdentityProviders;
import io.leme.gateway.config.OpenIdSettings;
import io.leme.gateway.config.TrustSettings;
import io.leme.gateway.config.WebhookSettings;
import io.leme.gateway.kubeconfig.WebhookKubeconfig;
import io.leme.gateway.openid.AuthenticationFile;
import io.leme.gateway.openid.OpenIdAuthenticator;
import io.leme.gateway.openid.OpenIdClaims;
import io.leme.gateway.openid.OpenIdIssuer;
import io.leme.gateway.openid.TokenRule;
import io.leme.gateway.openid.UserMapping;
import io.leme.gateway.registry.CatalogLookup;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.webhook.ReviewCache;
import io.leme.machinery.codec.patch.ObjectPatch;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.pki.PemFiles;
import io.leme.machinery.workqueue.PeriodicTask;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The authenticators of the gateway, and the issuer of service account tokens.
///
/// @param authenticator tries all authenticators in turn
/// @param accounts issues and verifies service account tokens
record AuthenticationWiring(Authenticator authenticator, ServiceAccountTokens accounts) {

    static AuthenticationWiring of(
            TrustSettings trust, ApiSettings api, CatalogLookup objects, WiringContext context) {
        TokenScope scope = scope(api.tokens());
        TokenObjects tokenObjects = new CatalogTokenObjects(objects, api.activity().maintains());
        var keys = CredentialFiles.reloadedKeys(trust.serviceAccounts());
        var accounts =
                new ServiceAccountTokens(
                        keys.get(), scope, context.wallClock(), UUID::randomUUID, tokenObjects);
        follow(context, "token-keys", keys, accounts::use);
        List<Authenticator> authenticators = new ArrayList<>();
        trust.believedProxy()
                .map(proxy ->
                        new FrontProxyAuthenticator(
                                certificates(
                                        proxy.authority(),
                                        RevocationCheck.Source.WITHOUT_LIST,
                                        context),
                                proxy.names()))
                .ifPresent(authenticators::add);
        trust.clientAuthority()
                .map(file -> certificates(file, context.revocations(), context))
                .ifPresent(authenticators::add);
        trust.tokens().map(file -> tokens(file, scope, context)).ifPresent(authenticators::add);
        authenticators.add(accounts);
        if (api.bootstrapTokens()) {
            authenticators.add(
                    new BootstrapTokenAuthenticator(tokenObjects, scope, context.wallClock()));
        }
        return new AuthenticationWiring(
                withProviders(authenticators, api, scope, context), accounts);
    }

    /// Follows the file, unless it is a pipe, which can be read only once.
    private static Authenticator tokens(Path file, TokenScope scope, WiringContext context) {
        ReloadedTokenFile tokens = CredentialFiles.tokenFile(file, scope);
        if (Files.isRegularFile(file)) {
            PeriodicTask.Task check = () -> tokens.reload(context.tokenFile().apply(file));
            context.closer().add(PeriodicTask.start("tokens", ReloadedTokenFile.INTERVAL, check));
        }
        return tokens;
    }

    /// Verifies certificates by the authorities that a file has at the time.
    private static CertificateAuthenticator certificates(
            Path file, RevocationCheck.Source revocations, WiringContext context) {
        var authorities = PemFiles.reloadedCertificates(file);
        var authenticator =
                new CertificateAuthenticator(
                        authorities,
                        TrustedIssuers.beside(revocations, authorities),
                        context.wallClock());
        follow(context, "authorities", authorities, _ -> authenticator.forget());
        return authenticator;
    }

    /// Asks the identity providers after the gateway's own authenticators.
    private static Authenticator withProviders(
            List<Authenticator> own, ApiSettings api, TokenScope scope, WiringContext context) {
        IdentityProviders providers = api.providers();
        List<Authenticator> authenticators = new ArrayList<>(own);
        providers
                .openId()
                .map(each -> openId(each, scope, context.wallClock()))
                .ifPresent(authenticators::add);
        Optional<AuthenticationResult> anonymous = Optional.empty();
        if (providers.file().isPresent()) {
            var file =
                    new AuthenticationFile(
                            providers.file().get(),
                            scope,
                            context.egress(),
                            context.wallClock(),
                            context.nanoTime());
            context.closer()
                    .add(
                            PeriodicTask.start(
                                    "authentication-config", ReloadedFile.INTERVAL, file::reload));
            authenticators.add(file);
            anonymous = file.anonymous();
        }
        providers
                .webhook()
                .map(each -> webhook(each, scope, context))
                .ifPresent(authenticators::add);
        return Authenticator.firstOf(authenticators)
                .orWithoutCredentials(anonymousResult(api.anonymous(), anonymous));
    }

    private static Authenticator webhook(
            WebhookSettings settings, TokenScope scope, WiringContext context) {
        return new WebhookTokenAuthenticator(
                WebhookKubeconfig.webhook(settings, context.egress().controlPlane()),
                new ReviewCache(context.nanoTime()),
                settings.acceptedTtl(),
                scope);
    }

    private static Authenticator openId(
            OpenIdSettings settings, TokenScope scope, InstantSource clock) {
        var issuer =
                new OpenIdIssuer(
                        settings.issuer(),
                        "",
                        settings.authority().map(PemFiles::certificates).orElse(List.of()),
                        Set.copyOf(settings.algorithms()),
                        Optional.empty());
        List<TokenRule> required = new ArrayList<>();
        settings.required()
                .forEach((claim, value) -> required.add(TokenRule.requiredClaim(claim, value)));
        var mapping =
                new UserMapping(
                        attribute(settings.userName()),
                        Optional.empty(),
                        Optional.of(settings.groups())
                                .filter(groups -> !groups.claim().isEmpty())
                                .map(AuthenticationWiring::attribute),
                        Map.of());
        var claims = new OpenIdClaims(Set.of(settings.clientId()), required, mapping, List.of());
        return OpenIdAuthenticator.start(issuer, claims, scope, clock);
    }

    private static UserMapping.Attribute attribute(OpenIdSettings.ClaimMapping mapping) {
        return UserMapping.Attribute.ofClaim(mapping.claim(), mapping.prefix());
    }

    static TokenScope scope(TokenNames names) {
        List<String> issuers =
                names.issuers().isEmpty() ? TokenScope.STANDARD.issuers() : names.issuers();
        return new TokenScope(
                issuers,
                names.audiences().isEmpty() ? issuers : names.audiences(),
                names.maxLifetime(),
                names.extendExpiration(),
                names.lookup());
    }

    /// Decides about requests without credentials. [AuthenticationResult.Absent] lets them read
    /// what is open to all.
    static AuthenticationResult anonymousResult(
            AnonymousAccess access, Optional<AuthenticationResult> ofFile) {
        boolean byFlag = access == AnonymousAccess.BY_ROLES || access == AnonymousAccess.NONE;
        if (ofFile.isPresent() && byFlag) {
            throw new StartupException(
                    "--anonymous-auth and anonymous in --authentication-config exclude each other");
        }
        AuthenticationResult ofFlag =
                switch (access) {
                    case HEALTH_AND_VERSION -> new AuthenticationResult.Absent();
                    case BY_ROLES, BY_ROLES_OR_FILE ->
                            new AuthenticationResult.Known(User.ANONYMOUS);
                    case NONE -> new AuthenticationResult.Refused("the request has no credentials");
                };
        return ofFile.orElse(ofFlag);
    }

    /// The objects that tokens depend on, as the catalog serves them.
    ///
    /// @param writes false if the gateway changes nothing by itself
    record CatalogTokenObjects(CatalogLookup objects, boolean writes) implements TokenObjects {
        private static final Logger LOG = LoggerFactory.getLogger(CatalogTokenObjects.class);

        @Override
        public Optional<ObjectNode> find(String resource, NamespacedName name) {
            return objects.find(core(resource), name);
        }

        @Override
        public void label(ObjectMeta seen, String key, String value) {
            if (!writes) {
                return;
            }
            NamespacedName secret = NamespacedName.of(seen);
            ObjectPatch patch =
                    ObjectPatch.editing(copy -> {
                        if (ObjectMeta.of(copy).uid().equals(seen.uid())) {
                            copy.withObject("/metadata/labels").put(key, value);
                        }
                    });
            try {
                objects.catalog()
                        .get()
                        .find(core("secrets"))
                        .orElseThrow()
                        .patch(RequestContext.GATEWAY, secret, "", patch, WriteOptions.DEFAULT);
            } catch (ApiException failure) {
                LOG.warn(
                        "Can't set the label {} of the secret {}: {}",
                        key,
                        secret,
                        failure.status().message());
            }
        }

        private static GroupVersionResource core(String resource) {
            return new GroupVersionResource("", "v1", resource);
        }
    }

    /// Reports each new value, until the gateway stops.
    private static <T> void follow(
            WiringContext context, String thread, ReloadedFile<T> file, Consumer<T> changed) {
        PeriodicTask.Task check =
                () -> {
                    if (file.reload()) {
                        changed.accept(file.get());
                    }
                };
        context.closer().add(PeriodicTask.start(thread, ReloadedFile.INTERVAL, check));
    }
}
