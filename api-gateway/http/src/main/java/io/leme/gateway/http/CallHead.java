package io.leme.gateway.http;

import io.leme.gateway.authn.Credentials;
import io.leme.gateway.http.request.Query;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Collectors;

/// All by which a call can say who makes it and for whom. The calls of one client have equal heads.
///
/// @param fields all but those that change with each call, with names in lower case
public record CallHead(List<HttpField> fields, List<X509Certificate> certificates) {
    /// A request without a body that has this head.
    public Request request(String path, String remote) {
        return new Request(
                "POST",
                path,
                path,
                Query.EMPTY,
                this::values,
                () -> fields.stream().map(HttpField::name).collect(Collectors.toSet()),
                new Credentials(
                        certificates,
                        values("authorization").stream()
                                .findFirst()
                                .flatMap(Credentials::bearerTokenIn)),
                remote,
                () -> new byte[0],
                _ -> {},
                _ -> {});
    }

    private List<String> values(String name) {
        return fields.stream()
                .filter(each -> each.name().equals(name))
                .map(HttpField::value)
                .toList();
    }

    /// Hides the credentials.
    @Override
    public String toString() {
        return "CallHead";
    }
}
