package io.leme.store.consensus;

/// Where the peer port of a member is, and whether it has TLS.
public record PeerEndpoint(String host, int port, boolean secure) {
    /// As a URL.
    @Override
    public String toString() {
        String name = host.contains(":") ? "[" + host + "]" : host;
        return (secure ? "https://" : "http://") + name + ":" + port;
    }
}
