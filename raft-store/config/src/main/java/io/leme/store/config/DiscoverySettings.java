package io.leme.store.config;

import io.leme.store.config.PortTlsSettings.KeyFiles;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Where a member finds the initial members of its cluster, in place of `--initial-cluster`.
public sealed interface DiscoverySettings {
    /// SRV records in DNS (etcd: `--discovery-srv`).
    ///
    /// @param serviceSuffix tells several clusters of one domain apart; empty, or `-` and a name
    record Dns(String domain, String serviceSuffix) implements DiscoverySettings {}

    /// A service with etcd's v2 API (etcd: `--discovery`). The URL ends with the token.
    record V2(URI url, Optional<URI> proxy, Duration timeout) implements DiscoverySettings {}

    /// Another etcd or Leme (etcd: `--discovery-endpoints`).
    ///
    /// @param endpoints `http` or `https` URLs
    /// @param timeout the longest wait for a connection and a response
    record V3(List<URI> endpoints, String token, Tls tls, Optional<Login> login, Duration timeout)
            implements DiscoverySettings {
        public V3 {
            endpoints = List.copyOf(endpoints);
        }
    }

    /// For `https` endpoints. Without an authority, those of the system are trusted.
    record Tls(Optional<Path> authority, Optional<KeyFiles> own, boolean verifiesServer) {}

    /// A user of another store, such as the discovery service.
    record Login(String user, String password) {
        @Override
        public String toString() {
            return user;
        }
    }
}
