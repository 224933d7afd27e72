package io.leme.gateway.http.filter;

import io.leme.gateway.authn.ServiceAccountTokens;
import io.leme.gateway.http.Request;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.format.NameRules;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.GoText;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// The `Impersonate-*` headers of a request.
///
/// @param name of the user
/// @param uid empty if none is asked for
/// @param groups in the order of the headers
/// @param extra more about the user
record ImpersonationHeaders(
        String name, String uid, List<String> groups, SortedMap<String, List<String>> extra) {
    private static final String EXTRA = "impersonate-extra-";
    private static final String NODE_PREFIX = "system:node:";

    /// Reads the headers; empty if the request has none of them.
    ///
    /// @throws io.leme.machinery.meta.status.ApiException BadRequest if they name no user
    static Optional<ImpersonationHeaders> of(Request request) {
        var headers =
                new ImpersonationHeaders(
                        request.header("impersonate-user"),
                        request.header("impersonate-uid"),
                        request.headers("impersonate-group"),
                        extra(request));
        if (!headers.name.isEmpty()) {
            return Optional.of(headers);
        }
        if (!headers.hasNameOnly()) {
            throw ApiErrors.badRequest(
                    "requested " + headers.inGo() + " without impersonating a user name");
        }
        return Optional.empty();
    }

    private static SortedMap<String, List<String>> extra(Request request) {
        SortedMap<String, List<String>> extra = new TreeMap<>();
        Set<String> sorted = new TreeSet<>();
        for (String header : request.headerNames().get()) {
            if (header.startsWith(EXTRA)) {
                sorted.add(header);
            }
        }
        for (String header : sorted) {
            extra.computeIfAbsent(
                            decodedKey(header.substring(EXTRA.length())), _ -> new ArrayList<>())
                    .addAll(request.headers(header));
        }
        return extra;
    }

    /// Keys may have percent-encoded characters that header names can't have, such as slashes. A
    /// key that is not valid in that encoding is taken as it is.
    static String decodedKey(String key) {
        try {
            return URLDecoder.decode(key.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException _) {
            return key;
        }
    }

    boolean hasNameOnly() {
        return uid.isEmpty() && groups.isEmpty() && extra.isEmpty();
    }

    /// The user as whom the request runs. A service account gets its default groups if the headers
    /// name none, a node does in a constrained mode, and everybody is in the group of authenticated
    /// or of unauthenticated users.
    User user(ImpersonationMode mode) {
        List<String> all = new ArrayList<>(groups);
        if (groups.isEmpty()) {
            account().ifPresent(each -> all.addAll(ServiceAccountTokens.groups(each.namespace())));
        }
        if (mode.isConstrained() && node().isPresent()) {
            all.add(User.NODES);
        }
        boolean anonymous = name.equals(User.ANONYMOUS.name());
        boolean isUnauthenticated = all.contains(User.UNAUTHENTICATED);
        if (anonymous && !isUnauthenticated) {
            all.add(User.UNAUTHENTICATED);
        } else if (!anonymous && !isUnauthenticated && !all.contains(User.AUTHENTICATED)) {
            all.add(User.AUTHENTICATED);
        }
        return new User(name, uid, all, extra);
    }

    /// The node that the user is; empty for other users.
    Optional<String> node() {
        return Optional.of(name)
                .filter(user -> user.startsWith(NODE_PREFIX))
                .map(user -> user.substring(NODE_PREFIX.length()))
                .filter(node -> NameRules.dnsSubdomain(node).isEmpty());
    }

    /// The service account that the user is; empty for other users.
    Optional<NamespacedName> account() {
        return ServiceAccountTokens.account(name);
    }

    /// As kube-apiserver prints it.
    private String inGo() {
        String entries =
                extra.entrySet().stream()
                        .map(each -> GoText.quoted(each.getKey()) + ":" + inGo(each.getValue()))
                        .collect(Collectors.joining(", "));
        return "&user.DefaultInfo{Name:\"\", UID:%s, Groups:%s, Extra:map[string][]string%s}"
                .formatted(
                        GoText.quoted(uid),
                        inGo(groups),
                        extra.isEmpty() ? "(nil)" : "{" + entries + "}");
    }

    private static String inGo(List<String> texts) {
        return texts.isEmpty()
                ? "[]string(nil)"
                : texts.stream()
                        .map(GoText::quoted)
                        .collect(Collectors.joining(", ", "[]string{", "}"));
    }
}
