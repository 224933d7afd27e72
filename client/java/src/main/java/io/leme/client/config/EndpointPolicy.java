package io.leme.client.config;

/// Choice of the first endpoint of a request. Every policy skips endpoints that can't be reached or
/// that fall behind the others, as long as there is another.
public enum EndpointPolicy {
    /// Sends each request to the next endpoint in turn, as etcd's own client does. Serializable
    /// reads may then see an older revision than a previous read, from a member that lags.
    ROUND_ROBIN,

    /// Sends every request to the same endpoint until it fails, then to the next one.
    STICKY
}
