package io.leme.gateway.http.connect;

import io.leme.gateway.http.request.RequestInfo;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.GoText;
import java.util.List;

/// The object in the path of a proxy: `NAME`, `NAME:PORT` or `SCHEME:NAME:PORT`.
///
/// @param secure whether the scheme is `https`
/// @param port a number, the name of a service's port, or empty
record ProxyName(boolean secure, String name, String port) {
    /// @throws ApiException BadRequest
    static ProxyName of(RequestInfo.OfResource info) {
        List<String> parts = List.of(info.name().split(":", -1));
        String scheme = parts.size() == 3 ? parts.getFirst() : "";
        String name = parts.get(parts.size() == 3 ? 1 : 0);
        if (parts.size() > 3 || name.isEmpty() || !List.of("", "http", "https").contains(scheme)) {
            String singular = info.resource().substring(0, info.resource().length() - 1);
            throw ApiErrors.badRequest(
                    "invalid " + singular + " request " + GoText.quoted(info.name()));
        }
        return new ProxyName(scheme.equals("https"), name, parts.size() > 1 ? parts.getLast() : "");
    }
}
