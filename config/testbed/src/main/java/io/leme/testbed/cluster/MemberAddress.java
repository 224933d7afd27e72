package io.leme.testbed.cluster;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/// Name and URLs of one member.
///
/// @param peerUrl where the member listens for its peers
/// @param advertisedPeerUrl where its peers connect
public record MemberAddress(String name, URI clientUrl, URI peerUrl, URI advertisedPeerUrl) {
    /// An address on ports from [ServerPorts].
    public static MemberAddress free(String name, String scheme) {
        URI peer = ServerPorts.url(scheme, ServerPorts.next());
        return new MemberAddress(name, ServerPorts.url(scheme, ServerPorts.next()), peer, peer);
    }

    /// The same member, which its peers reach through another loopback port.
    MemberAddress behind(int proxyPort) {
        return new MemberAddress(
                name, clientUrl, peerUrl, ServerPorts.url(peerUrl.getScheme(), proxyPort));
    }

    /// The flags that name a member and its cluster. The server and `snapshot restore` take them.
    public List<String> identityFlags(List<MemberAddress> all, Path dataDirectory) {
        String cluster =
                all.stream()
                        .map(member -> member.name + "=" + member.advertisedPeerUrl)
                        .collect(Collectors.joining(","));
        return List.of(
                "--name=" + name,
                "--data-dir=" + dataDirectory,
                "--initial-advertise-peer-urls=" + advertisedPeerUrl,
                "--initial-cluster=" + cluster,
                "--initial-cluster-token=testbed");
    }

    public List<String> listenerFlags() {
        return List.of(
                "--listen-client-urls=" + clientUrl,
                "--advertise-client-urls=" + clientUrl,
                "--listen-peer-urls=" + peerUrl);
    }
}
