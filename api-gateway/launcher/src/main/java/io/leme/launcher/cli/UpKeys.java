package io.leme.launcher.cli;

import io.leme.common.file.DurableFiles;
import io.leme.common.lifecycle.Waiting;
import io.leme.common.tls.Identity;
import io.leme.gateway.config.ServerSettings;
import io.leme.gateway.config.TokenKeyFiles;
import io.leme.gateway.config.TrustSettings;
import io.leme.gateway.encryption.GeneratedKeyFile;
import io.leme.gateway.server.AdvertisedAddress;
import io.leme.launcher.flag.GatewaySettings;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.launcher.flag.UpSettings;
import io.leme.launcher.machine.MachineContext;
import io.leme.machinery.pki.CertificateProfile;
import io.leme.machinery.pki.ClusterKeys;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.machinery.pki.PemFiles;
import io.leme.machinery.pki.PkiDirectory;
import io.leme.machinery.workqueue.PeriodicTask;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// All generated keys of `leme up`, and the files that are made from them.
///
/// Threads: any.
final class UpKeys implements MachineContext.Keys {
    static final String SIGNER = "signer";

    /// The time in which the gateway notices a new CA of clients.
    private static final Duration RELOAD = Duration.ofSeconds(2);

    private final UpSettings settings;
    private final UpDataDirectory data;
    private final PkiDirectory folder;
    private final PkiDirectory proxy;

    /// Authenticates the administrator of an in-memory server. All client libraries support only
    /// client certificates with RSA keys, and to generate one takes a third of the start.
    private final Optional<String> token;

    /// That of the administrator's kubeconfig; empty until the gateway serves.
    private Optional<String> gatewayUrl = Optional.empty();

    /// @param hasToken as for [UpCertificates#prepare]
    UpKeys(UpSettings settings, boolean hasToken) {
        this.settings = settings;
        data = settings.data();
        folder = UpCertificates.open(data.keys());
        List<String> advertised = new ArrayList<>();
        settings.api().advertisedAddress().ifPresent(advertised::add);
        advertised.addAll(settings.machine().alternativeNames());
        externalName(settings).ifPresent(advertised::add);
        UpCertificates.prepare(
                folder,
                settings.host(),
                settings.api().services().networks(),
                hasToken,
                advertised);
        proxy = UpCertificates.open(data.keys().resolve("front-proxy"));
        token = settings.inMemory() ? Optional.of(newToken()) : Optional.empty();
    }

    private static String newToken() {
        var random = new SecureRandom();
        return "%016x%016x".formatted(random.nextLong(), random.nextLong());
    }

    PkiDirectory folder() {
        return folder;
    }

    private static Optional<String> externalName(UpSettings settings) {
        return new AdvertisedAddress(
                        new InetSocketAddress(0),
                        Optional.empty(),
                        settings.gateway().serving().externalHost())
                .externalName();
    }

    /// The settings of the gateway, with these keys.
    ServerSettings gateway(UpStore store) throws IOException {
        GatewaySettings given = settings.gateway();
        boolean signs = settings.cluster().isPresent() || settings.workers().isPresent();
        IdentityFiles accounts = data.identity("service-accounts");
        List<Path> verifying =
                Stream.concat(Stream.of(accounts.certificate()), settings.verifyingKeys().stream())
                        .toList();
        if (settings.makesKey()) {
            GeneratedKeyFile.createIfAbsent(data.encryption());
        }
        return new ServerSettings(
                new InetSocketAddress(given.host(), given.port()),
                store.access(),
                data.identity("server"),
                new TrustSettings(
                        Optional.of(clientAuthorities(signs)),
                        tokens(),
                        new TokenKeyFiles(accounts.key(), verifying),
                        Optional.of(data.authority()),
                        Optional.of(
                                given.frontProxy()
                                        .orElseGet(() -> UpCertificates.frontProxy(proxy)))),
                given.controllers(),
                given.api(),
                given.kubelets().orIdentity(() -> UpCertificates.kubeletClient(folder)),
                given.storage().with(settings.encryption()),
                given.serving(),
                given.audit());
    }

    /// The file of `--token-auth-file`, or a copy with the administrator's token.
    private Optional<Path> tokens() throws IOException {
        Optional<Path> given = settings.gateway().tokens();
        if (token.isEmpty()) {
            return given;
        }
        Path file = data.root().resolve("tokens.csv");
        String others = given.isPresent() ? Files.readString(given.get()) + "\n" : "";
        DurableFiles.writeSecret(
                file,
                "%s%s,%s,admin,\"%s\"\n"
                        .formatted(
                                others,
                                token.get(),
                                UpCertificates.ADMIN_NAME,
                                UpCertificates.MASTERS));
        return Optional.of(file);
    }

    /// The name by which a kubeconfig asks for the generated certificate; empty if there is no
    /// other.
    Optional<String> serverName() {
        return settings.gateway().identity().map(_ -> "kubernetes");
    }

    /// Opens or creates the CA that signs certificate signing requests and the certificates of
    /// users. It is not the one of the generated keys, because the store trusts that one: a kubelet
    /// could read every secret at the store's port.
    static PkiDirectory signer(UpDataDirectory data) {
        return UpCertificates.open(data.keys().resolve(SIGNER));
    }

    private boolean hasSigner() {
        return Files.isDirectory(data.keys().resolve(SIGNER));
    }

    /// The file of the CAs whose client certificates the gateway accepts. Certificates that were
    /// signed in an earlier run stay valid, also without `--nodes`.
    ///
    /// @param signs whether this run signs requests
    synchronized Path clientAuthorities(boolean signs) throws IOException {
        List<Path> files = new ArrayList<>(List.of(data.authority()));
        settings.gateway().clientAuthority().ifPresent(files::add);
        if (signs || hasSigner()) {
            files.add(signer(data).authorityCertificate());
        }
        Path file = data.keys().resolve("client-authorities.crt");
        String text =
                PemFiles.bundle(
                        files.stream()
                                .flatMap(each -> PemFiles.certificates(each).stream())
                                .toList());
        if (Files.notExists(file)
                || !Files.readString(file, StandardCharsets.ISO_8859_1).equals(text)) {
            DurableFiles.writePublic(file, text);
        }
        return file;
    }

    /// Writes the files with which clients on this machine connect.
    synchronized void publish(UpEndpoints endpoints) throws IOException {
        CurlConfig.write(data, AdvertisedAddress.of(settings.host()));
        // Scripts take a new kubeconfig as the sign that requests are served.
        endpoints.writeTo(data);
        gatewayUrl = Optional.of(endpoints.gateway());
        writeKubeconfig();
    }

    private void writeKubeconfig() throws IOException {
        if (gatewayUrl.isPresent()) {
            new Kubeconfig(gatewayUrl.get(), serverName(), data.authority())
                    .writeTo(data.kubeconfig(), data.identity("admin"), token);
        }
    }

    /// Copies the files of `--client-ca-file` and `--token-auth-file` again, because the gateway
    /// follows the copies. A pipe can't be read again.
    synchronized void refreshCopies() throws IOException {
        if (settings.gateway().clientAuthority().filter(Files::isRegularFile).isPresent()) {
            var _ = clientAuthorities(false);
        }
        if (settings.gateway().tokens().filter(Files::isRegularFile).isPresent()) {
            var _ = tokens();
        }
    }

    synchronized void renew() throws IOException {
        var _ = clientAuthorities(false);
        folder.renew();
        proxy.renew();
        writeKubeconfig();
    }

    @Override
    public synchronized ClusterKeys shared() throws IOException {
        var _ = clientAuthorities(true);
        return ClusterKeys.read(data.keys());
    }

    @Override
    public synchronized void replace(PeriodicTask.Task task) throws IOException {
        task.run();
        renew();
    }

    @Override
    public synchronized MachineContext.UserKubeconfig kubeconfig(
            String server, CertificateProfile user, Duration validity) throws IOException {
        if (!hasSigner()) {
            var _ = clientAuthorities(true);
            Waiting.unlessInterrupted(() -> Thread.sleep(RELOAD));
        }
        Identity issued = signer(data).issue(user, validity);
        var file = new Kubeconfig(server, serverName(), data.authority());
        return new MachineContext.UserKubeconfig(
                file.ofUser(user.commonName(), issued), issued.certificate());
    }
}
