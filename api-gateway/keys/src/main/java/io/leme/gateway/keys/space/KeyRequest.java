package io.leme.gateway.keys.space;

import io.leme.gateway.http.Reply;
import java.util.List;
import java.util.function.BiFunction;

/// A decoded request for the keys of a namespace.
///
/// @param rights all that it needs; the filters see the first
/// @param action may throw a [StoreException] or an [ApiException]
public record KeyRequest(
        List<KeyRight> rights, BiFunction<NamespaceKeys, KeyCaller, Reply> action) {
    public KeyRequest(KeyRight right, BiFunction<NamespaceKeys, KeyCaller, Reply> action) {
        this(List.of(right), action);
    }
}
