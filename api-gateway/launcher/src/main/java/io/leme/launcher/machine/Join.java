package io.leme.launcher.machine;

import io.leme.common.cli.UsageException;
import io.leme.gateway.server.AdvertisedAddress;
import io.leme.gateway.server.StartupException;
import io.leme.launcher.flag.JoinOptions;
import io.leme.launcher.flag.MachineSettings;
import io.leme.launcher.flag.SavedFlags;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.launcher.machine.JoinProtocol.Application;
import io.leme.launcher.machine.JoinProtocol.CheckResult;
import io.leme.launcher.machine.JoinProtocol.Sealed;
import io.leme.launcher.machine.JoinProtocol.Welcome;
import io.leme.machinery.pki.PemFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes a data directory that of a new member: gets the cluster's settings and keys for a token.
/// It changes nothing before all checks have passed, and can be repeated after a crash.
public record Join(JoinOptions options, MachineFiles files, InstantSource clock) {
    private static final Logger LOG = LoggerFactory.getLogger(Join.class);

    /// Leaves room for a number.
    private static final int MAX_DEFAULT_NAME_CHARS = 60;

    /// Does nothing without `--join`.
    ///
    /// @throws StartupException if the machine can't join
    public void run() throws IOException, InterruptedException {
        Optional<URI> gateway = options.gateway();
        if (gateway.isPresent()) {
            try (var _ = DirectoryLock.acquire(files.data().lock())) {
                run(gateway.get());
            }
        }
    }

    private void run(URI gateway) throws IOException, InterruptedException {
        if (isMember()) {
            LOG.info("--join has no effect, because {} belongs to a cluster", files.data().root());
            return;
        }
        Optional<String> text = options.token();
        if (text.isEmpty()) {
            throw new UsageException("--join needs --token, or a --token-file that exists");
        }
        JoinToken token =
                JoinToken.parse(text.get())
                        .orElseThrow(() ->
                                new UsageException(
                                        "the token is not one that 'leme member invite' prints"));
        requireUnusedDirectory(token);
        join(JoinClient.connect(gateway, token, clock));
    }

    /// The survivor of a forced cluster has no peers, and may have lost `machine.json`.
    private boolean isMember() throws IOException {
        return !files.isJoining()
                && (files.savedWithPeers().isPresent()
                        || (Files.exists(files.data().store()) && files.key().isPresent()));
    }

    private void requireUnusedDirectory(JoinToken token) throws IOException {
        UpDataDirectory data = files.data();
        List<Path> allowed = new ArrayList<>(List.of(data.cluster()));
        options.tokenFile().ifPresent(allowed::add);
        Path authority = data.authority();
        if (files.isJoining()
                && (Files.notExists(authority)
                        || token.pinnedAmong(PemFiles.certificates(authority)).isPresent())) {
            allowed.add(data.keys());
        }
        if (data.entryBesides(allowed).isPresent()) {
            Optional<String> member =
                    files.saved().map(each -> "the data of member " + each.name());
            throw new StartupException(
                    ("%s holds %s; leave out --join to start with it, or name another --data-dir"
                                    + " for a new member")
                            .formatted(data.root(), member.orElse("other data")));
        }
    }

    private void join(JoinClient client) throws IOException, InterruptedException {
        JoinOptions.Place place = options.place(client.routedAddress());
        PortCheck.ofUp(options.line(), place.bindAddress());
        MachineKey key = files.key().orElseGet(MachineKey::create);
        var applicant =
                new Application(
                        options.name().orElseGet(Join::hostName),
                        options.name().isPresent(),
                        AdvertisedAddress.url(place.address(), place.peerPort()),
                        key.publicKey());
        try (var _ = PeerPorts.announce(place.bindAddress(), place.peerPort(), key.publicKey())) {
            for (String peer :
                    client.post(JoinProtocol.CHECK, applicant, CheckResult.class).peerUrls()) {
                if (!PeerPorts.isOpen(peer)) {
                    throw new StartupException(
                            "this machine can't reach the member at " + peer + "; open that port");
                }
            }
        }
        String sealed = apply(client, applicant, key).welcome();
        install(
                RecordJson.read(key.open(sealed), Welcome.class, "the cluster's answer"),
                applicant,
                client.token());
    }

    private Sealed apply(JoinClient client, Application applicant, MachineKey key)
            throws IOException, InterruptedException {
        boolean first = Files.notExists(files.data().cluster());
        files.beginJoin();
        files.save(key);
        try {
            return client.post(JoinProtocol.JOIN, applicant, Sealed.class);
        } catch (StartupException refused) {
            if (first) {
                files.cancelJoin();
            }
            throw refused;
        } catch (IOException unknown) {
            throw new IOException(unknown.getMessage() + "; repeat this command", unknown);
        }
    }

    private void install(Welcome welcome, Application applicant, JoinToken token)
            throws IOException {
        var cluster =
                new BackupManifest(
                        welcome.keys(), welcome.flags(), welcome.files(), welcome.encryption());
        SavedFlags flags = options.saved(welcome.name(), files.inherit(cluster));
        files.save(
                new MachineFiles.Saved(
                        welcome.name(),
                        applicant.peerUrl(),
                        !PeerPorts.isLocal(applicant.peerUrl()),
                        token.digest(),
                        welcome.peers(),
                        flags));
        files.endJoin();
    }

    private static String hostName() {
        try {
            String name = InetAddress.getLocalHost().getHostName().toLowerCase(Locale.ROOT);
            return MachineSettings.isName(name) && name.length() <= MAX_DEFAULT_NAME_CHARS
                    ? name
                    : "leme";
        } catch (UnknownHostException _) {
            return "leme";
        }
    }
}
