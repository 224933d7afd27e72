package io.leme.gateway.outbound;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The response of another server.
///
/// @param url that has answered
/// @param fields with names in lower case
public record OutboundResponse<B>(
        HttpUrl url, int status, List<Map.Entry<String, String>> fields, B body) {
    /// The first value of a header field.
    public Optional<String> field(String name) {
        return fields.stream()
                .filter(each -> each.getKey().equals(name))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    public <T> OutboundResponse<T> withBody(T other) {
        return new OutboundResponse<>(url, status, fields, other);
    }
}
