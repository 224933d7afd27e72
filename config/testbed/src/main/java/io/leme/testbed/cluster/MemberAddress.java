package io.leme.testbed.cluster;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// Name and URLs of one member.
///
/// @param peerUrl where the member listens for its peers
/// @param advertisedPeerUrl where its peers connect
public record MemberAddress(String name, URI clientUrl, URI peerUrl, URI advertisedPeerUrl) {
    /// The addresses of `count` members, on ports from [ServerPorts].
    public static List<MemberAddress> free(int count) throws IOException {
        List<MemberAddress> addresses = new ArrayList<>();
        for (int i = 1; i <= count; i++) {
            URI client = url(ServerPorts.next());
            URI peer = url(ServerPorts.next());
            addresses.add(new MemberAddress("m" + i, client, peer, peer));
        }
        return addresses;
    }

    /// The same member, which its peers reach through another loopback port.
    public MemberAddress behind(int proxyPort) {
        return new MemberAddress(name, clientUrl, peerUrl, url(proxyPort));
    }

    MemberAddress withTls() {
        return new MemberAddress(name, https(clientUrl), https(peerUrl), https(advertisedPeerUrl));
    }

    private static URI https(URI url) {
        return URI.create("https://" + url.getAuthority());
    }

    public MemberAddress named(String otherName) {
        return new MemberAddress(otherName, clientUrl, peerUrl, advertisedPeerUrl);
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
                "--initial-cluster-token=bench");
    }

    public List<String> listenerFlags() {
        return List.of(
                "--listen-client-urls=" + clientUrl,
                "--advertise-client-urls=" + clientUrl,
                "--listen-peer-urls=" + peerUrl);
    }

    private static URI url(int port) {
        return URI.create("http://127.0.0.1:" + port);
    }
}
