package io.leme.gateway.config;

import io.leme.machinery.meta.format.IpNetwork;

/// The addresses and ports of services.
///
/// @param network of the cluster IPs
public record ServiceSettings(IpNetwork network) {
    public static final String DEFAULT_NETWORK = "10.96.0.0/16";
    public static final ServiceSettings STANDARD =
            new ServiceSettings(IpNetwork.parse(DEFAULT_NETWORK).orElseThrow());
}
