package io.leme.store.cli.snapshot;

import io.leme.store.config.DiscoverySettings.Login;
import io.leme.store.config.InvalidSettingsException;
import io.leme.store.config.PortTlsSettings.KeyFiles;
import io.leme.store.config.SocketUrl;
import io.leme.store.rpc.SnapshotDownload;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The credentials of the client.
public final class ClientOptions {
    @Option(names = "--cacert", description = "CA that the member's certificate comes from.")
    private @Nullable Path authority;

    @Option(names = "--cert", description = "Certificate to show.")
    private @Nullable Path certificate;

    @Option(names = "--key", description = "Its private key.")
    private @Nullable Path key;

    @Option(names = "--user", description = "name:password, where the store asks for one.")
    private @Nullable String user;

    public SnapshotDownload.Member member(URI endpoint) {
        var socket = new SocketUrl(endpoint);
        if (socket.unixPath().isEmpty() && (socket.port() < 0 || socket.host().isEmpty())) {
            throw new InvalidSettingsException("--endpoint: not http://host:port: " + endpoint);
        }
        return new SnapshotDownload.Member(
                endpoint,
                Optional.ofNullable(authority),
                KeyFiles.of(Optional.ofNullable(certificate), Optional.ofNullable(key)),
                Optional.ofNullable(user).map(ClientOptions::account));
    }

    private static Login account(String text) {
        int colon = text.indexOf(':');
        if (colon < 1) {
            throw new InvalidSettingsException("--user: not name:password");
        }
        return new Login(text.substring(0, colon), text.substring(colon + 1));
    }
}
