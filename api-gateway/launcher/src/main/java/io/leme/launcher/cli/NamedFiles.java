package io.leme.launcher.cli;

import io.leme.gateway.admission.config.AdmissionConfiguration;
import io.leme.gateway.audit.AuditPolicyFile;
import io.leme.gateway.authn.TokenScope;
import io.leme.gateway.authz.BuiltInRules;
import io.leme.gateway.authz.config.AuthorizationFile;
import io.leme.gateway.authz.config.AuthorizerChain;
import io.leme.gateway.config.ApiSettings;
import io.leme.gateway.config.AuditSettings;
import io.leme.gateway.config.AuthorizationSettings;
import io.leme.gateway.config.FrontProxySettings;
import io.leme.gateway.config.IdentityProviders;
import io.leme.gateway.config.OpenIdSettings;
import io.leme.gateway.config.StoreAccess;
import io.leme.gateway.config.TokenKeyFiles;
import io.leme.gateway.config.WebhookSettings;
import io.leme.gateway.configfile.ConfigFileException;
import io.leme.gateway.encryption.EncryptionFile;
import io.leme.gateway.kubeconfig.WebhookKubeconfig;
import io.leme.gateway.outbound.DialObserver;
import io.leme.gateway.outbound.EgressSelector;
import io.leme.gateway.outbound.EgressSelectorFile;
import io.leme.gateway.server.CredentialFiles;
import io.leme.gateway.server.StartupException;
import io.leme.launcher.flag.GatewaySettings;
import io.leme.launcher.flag.UpSettings;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.machinery.pki.PemFiles;
import io.leme.machinery.pki.PkiException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Reads every file that a flag names before anything is started. Otherwise a mistake would show
/// only once the store answers, or at the first call of a kubelet or an aggregated server.
///
/// A pipe can be read only once, so it is left to the component that uses it.
public final class NamedFiles {
    private NamedFiles() {}

    /// Checks the files of `leme gateway`.
    ///
    /// @throws StartupException with the file, the line if there is one, and the cause
    public static void check(GatewaySettings settings) {
        check(settings, () -> checkStore(settings.store()));
    }

    /// The same for `leme up`.
    public static void check(UpSettings settings) {
        check(
                settings.gateway(),
                () -> {
                    for (String generated : List.of("ca.crt", UpKeys.SIGNER + "/ca.crt")) {
                        Path authority = settings.data().keys().resolve(generated);
                        requireDisjoint(Optional.of(authority), settings.gateway().frontProxy());
                    }
                    read(settings.verifyingKeys(), CredentialFiles::verifyingKeys);
                });
    }

    private static void check(GatewaySettings settings, Runnable ofCommand) {
        try {
            checkTokens(settings.tokens());
            ofCommand.run();
            checkCertificates(settings);
            settings.tokenKeys().ifPresent(NamedFiles::checkTokenKeys);
            read(settings.storage().encryption().file(), EncryptionFile::read);
            EgressSelector egress = egress(settings.api());
            checkAudit(settings.audit(), egress);
            checkAdmission(settings.api());
            checkProviders(settings.api(), egress);
            checkAuthorization(settings.api().authorization(), egress);
        } catch (PkiException | ConfigFileException e) {
            throw new StartupException(String.valueOf(e.getMessage()), e);
        }
    }

    /// Checks the file of `--token-auth-file`.
    ///
    /// @throws StartupException with the file, the line and the cause
    public static void checkTokens(Optional<Path> tokens) {
        read(tokens, file -> CredentialFiles.tokenFile(file, TokenScope.STANDARD));
    }

    /// The checks of other files depend on this one, so it can't be a pipe.
    private static EgressSelector egress(ApiSettings api) {
        Optional<Path> file = api.routing().egress();
        if (file.isPresent() && !Files.isRegularFile(file.get())) {
            throw new ConfigFileException(file.get(), "must be a regular file");
        }
        return file.map(each -> EgressSelectorFile.read(each, DialObserver.NONE))
                .orElse(EgressSelector.NONE);
    }

    private static void checkAudit(AuditSettings audit, EgressSelector egress) {
        read(audit.policy(), AuditPolicyFile::read);
        read(
                audit.webhook().map(AuditSettings.Webhook::kubeconfig),
                file -> WebhookKubeconfig.read(file, egress.controlPlane()));
    }

    private static void checkAdmission(ApiSettings api) {
        if (api.admission().file().map(Files::isRegularFile).orElse(true)) {
            var _ = AdmissionConfiguration.read(api.admission(), api.release().features());
        }
    }

    private static void checkStore(StoreAccess store) {
        try {
            store.identity().ifPresent(NamedFiles::checkPair);
            read(store.authority(), PemFiles::certificates);
        } catch (PkiException e) {
            throw new StartupException("the store can't be used: " + e.getMessage(), e);
        }
    }

    private static void checkCertificates(GatewaySettings settings) {
        settings.identity().ifPresent(NamedFiles::checkPair);
        settings.serving().connections().sniCertificates().forEach(each -> checkPair(each.files()));
        read(settings.clientAuthority(), PemFiles::certificates);
        settings.kubelets().identity().map(Supplier::get).ifPresent(NamedFiles::checkPair);
        read(settings.kubelets().authority(), PemFiles::certificates);
        Optional<FrontProxySettings> proxy = settings.frontProxy();
        proxy.flatMap(FrontProxySettings::clientIdentity).ifPresent(NamedFiles::checkPair);
        read(proxy.map(FrontProxySettings::authority), PemFiles::certificates);
        requireDisjoint(settings.clientAuthority(), proxy);
    }

    private static void requireDisjoint(
            Optional<Path> clients, Optional<FrontProxySettings> proxy) {
        proxy.filter(each -> each.names().isEmpty())
                .ifPresent(each -> read(clients, file -> requireDisjoint(file, each.authority())));
    }

    /// The gateway and aggregated servers believe every holder of a certificate of the front
    /// proxy's authority, so that must not be the authority of ordinary users, unless the names are
    /// limited.
    private static void requireDisjoint(Path clients, Path proxies) {
        if (Files.isRegularFile(proxies)
                && !Collections.disjoint(
                        PemFiles.certificates(clients), PemFiles.certificates(proxies))) {
            throw new PkiException(
                    """
                    %s and %s have a certificate in common: without \
                    --requestheader-allowed-names, any user could impersonate any other\
                    """
                            .formatted(clients, proxies));
        }
    }

    private static void checkPair(IdentityFiles files) {
        if (Files.isRegularFile(files.certificate())
                && Files.isRegularFile(files.key())
                && !files.read().isPair()) {
            throw new PkiException(files.key() + " does not belong to " + files.certificate());
        }
    }

    private static void checkTokenKeys(TokenKeyFiles files) {
        read(Optional.of(files.signing()), CredentialFiles::signingKey);
        for (Path each : files.verifying()) {
            read(Optional.of(each), CredentialFiles::verifyingKeys);
        }
    }

    private static void checkProviders(ApiSettings api, EgressSelector egress) {
        IdentityProviders providers = api.providers();
        read(providers.openId().flatMap(OpenIdSettings::authority), PemFiles::certificates);
        read(providers.file(), file -> CredentialFiles.checkConfiguration(file, api, egress));
        providers.webhook().ifPresent(each -> checkWebhook(each, egress));
    }

    private static void checkAuthorization(AuthorizationSettings settings, EgressSelector egress) {
        if (settings instanceof AuthorizationSettings.ByFlags flags) {
            flags.webhook().ifPresent(each -> checkWebhook(each, egress));
        } else if (settings instanceof AuthorizationSettings.ByFile(Path path)) {
            var neverAsked = new AuthorizerChain.Watching(new BuiltInRules(), new BuiltInRules());
            read(
                    Optional.of(path),
                    file ->
                            new AuthorizationFile(
                                    file, neverAsked, System::nanoTime, egress.controlPlane()));
        }
    }

    private static void checkWebhook(WebhookSettings webhook, EgressSelector egress) {
        read(
                Optional.of(webhook.kubeconfig()),
                _ -> WebhookKubeconfig.webhook(webhook, egress.controlPlane()));
    }

    private static void read(Optional<Path> file, Consumer<Path> reader) {
        file.filter(Files::isRegularFile).ifPresent(reader);
    }
}
