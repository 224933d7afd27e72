package io.leme.gateway.config;

import java.util.List;

/// The header fields in which a front proxy names the user of a request.
///
/// @param user the first one with a value has the name; empty if no proxy is believed
/// @param uid the first one with a value has the UID
/// @param groups each value of each one is a group
/// @param extraPrefixes the rest of a field's name is a key of the user's `extra`
public record ProxyHeaders(
        List<String> user, List<String> uid, List<String> groups, List<String> extraPrefixes) {
    public static final ProxyHeaders NONE =
            new ProxyHeaders(List.of(), List.of(), List.of(), List.of());

    /// Those that the gateway sends to aggregated API servers.
    public static final ProxyHeaders STANDARD =
            new ProxyHeaders(
                    List.of("X-Remote-User"),
                    List.of("X-Remote-Uid"),
                    List.of("X-Remote-Group"),
                    List.of("X-Remote-Extra-"));

    public ProxyHeaders {
        user = List.copyOf(user);
        uid = List.copyOf(uid);
        groups = List.copyOf(groups);
        extraPrefixes = List.copyOf(extraPrefixes);
    }
}
