package io.leme.gateway.keys.grpc;

import io.leme.gateway.authn.Credentials;
import io.leme.gateway.authn.ServiceAccountTokens;
import io.leme.gateway.http.Request;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.User;
import io.leme.wire.rpc.AuthenticateRequest;
import java.util.List;
import java.util.Optional;

/// The credentials and the namespace of a gRPC call.
///
/// etcd's clients exchange a name and a password for a token. The password is a bearer token, so
/// the token only repeats it, and every gateway accepts it.
///
/// @param namespace that the name has chosen; empty if none
/// @param password a bearer token, or [#CERTIFICATE]
record EtcdLogin(String namespace, String password) {
    /// The password of a client that only wants to choose a namespace.
    private static final String CERTIFICATE = "certificate";

    private static final String NAME_PREFIX = "namespace/";
    private static final String TOKEN_PREFIX = "leme:";
    private static final String GROUP_PREFIX = "kv.leme.io:namespace:";
    private static final EtcdLogin NONE = new EtcdLogin("", CERTIFICATE);

    static EtcdLogin of(AuthenticateRequest request) {
        String name = request.getName();
        return new EtcdLogin(
                name.startsWith(NAME_PREFIX) ? name.substring(NAME_PREFIX.length()) : "",
                request.getPassword().strip());
    }

    /// A token that [#token] has not made is a bearer token. As in etcd, it may also be in
    /// `authorization`, without a scheme.
    static EtcdLogin of(Request request) {
        String token = request.header("token");
        if (token.isEmpty() && !request.header("authorization").contains(" ")) {
            token = request.header("authorization");
        }
        int end = token.startsWith(TOKEN_PREFIX) ? token.indexOf(':', TOKEN_PREFIX.length()) : -1;
        if (end < 0) {
            return token.isEmpty() ? NONE : new EtcdLogin("", token);
        }
        return new EtcdLogin(token.substring(TOKEN_PREFIX.length(), end), token.substring(end + 1));
    }

    String token() {
        return TOKEN_PREFIX + namespace + ":" + password;
    }

    /// The request as the filters see it. As in etcd, a token counts instead of a certificate. The
    /// hidden fields would make the filters encode or compress the reply.
    Request applyTo(Request request) {
        if (password.equals(CERTIFICATE)
                && request.header("accept").isEmpty()
                && request.header("accept-encoding").isEmpty()) {
            return request;
        }
        Credentials credentials =
                password.equals(CERTIFICATE)
                        ? request.credentials()
                        : new Credentials(List.of(), Optional.of(password));
        return request.withCredentials(
                credentials, name -> name.equals("accept") || name.equals("accept-encoding"));
    }

    /// The namespace only selects keys. The roles decide whether the user may have them.
    String namespaceOf(Request request, Optional<User> user) {
        String header = request.header("leme-namespace");
        if (!header.isEmpty() || !namespace.isEmpty()) {
            return header.isEmpty() ? namespace : header;
        }
        return user.flatMap(EtcdLogin::ownNamespace).orElse("default");
    }

    private static Optional<String> ownNamespace(User user) {
        for (String group : user.groups()) {
            if (group.startsWith(GROUP_PREFIX)) {
                return Optional.of(group.substring(GROUP_PREFIX.length()));
            }
        }
        return ServiceAccountTokens.account(user.name()).map(NamespacedName::namespace);
    }

    @Override
    public String toString() {
        return "EtcdLogin[" + namespace + "]";
    }
}
