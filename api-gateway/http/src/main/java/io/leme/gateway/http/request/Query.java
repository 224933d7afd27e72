package io.leme.gateway.http.request;

import io.leme.machinery.meta.format.RequestUri;
import io.leme.machinery.meta.option.QueryParameters;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// The decoded query parameters of a request.
public final class Query implements QueryParameters {
    /// The query of a request without parameters.
    public static final Query EMPTY = new Query(Map.of(), "");

    private final Map<String, List<String>> values;
    private final String received;

    private Query(Map<String, List<String>> values, String received) {
        this.received = received;
        this.values = values;
    }

    /// Parses `a=1&b=2`; a name without `=` has an empty value. As in Go, parameters with an
    /// invalid escape or a semicolon are dropped.
    public static Query parse(String text) {
        return new Query(new RequestUri("", "", "", "", text).parameters(), text);
    }

    @Override
    public List<String> all(String name) {
        return List.copyOf(values.getOrDefault(name, List.of()));
    }

    @Override
    public Optional<String> first(String name) {
        List<String> texts = values.get(name);
        return texts == null ? Optional.empty() : Optional.of(texts.getFirst());
    }

    /// The text that the client has sent.
    public String received() {
        return received;
    }

    /// The parameters as the query of a URL.
    public String encoded() {
        return values.entrySet().stream()
                .flatMap(each ->
                        each.getValue().stream()
                                .map(value -> escaped(each.getKey()) + "=" + escaped(value)))
                .collect(Collectors.joining("&"));
    }

    private static String escaped(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
