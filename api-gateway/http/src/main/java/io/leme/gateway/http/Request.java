package io.leme.gateway.http;

import io.leme.gateway.authn.Credentials;
import io.leme.gateway.authn.RevocationCheck;
import io.leme.gateway.http.request.Query;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// An HTTP request, independent of the server that received it.
///
/// @param method in upper case
/// @param target path and query as received
/// @param path decoded, without the query
/// @param header returns the values of a header field by its name in lower case
/// @param headerNames returns the names of all header fields, in lower case
/// @param credentials client certificates and bearer token
/// @param remote the caller's address, for logs
/// @param body reads the body, blocking; throws an `ApiException` if it is too large
/// @param connection has the request's connection closed when a check no longer passes
/// @param abandoned runs a task that does not block when the client has left, or has its response
public record Request(
        String method,
        String target,
        String path,
        Query query,
        Function<String, List<String>> header,
        Supplier<Set<String>> headerNames,
        Credentials credentials,
        String remote,
        Supplier<byte[]> body,
        Consumer<RevocationCheck> connection,
        Consumer<Runnable> abandoned) {

    /// A copy with other credentials, and without some header fields.
    ///
    /// @param hidden is asked with names in lower case
    public Request withCredentials(Credentials other, Predicate<String> hidden) {
        return new Request(
                method,
                target,
                path,
                query,
                name -> hidden.test(name) ? List.of() : header.apply(name),
                () ->
                        headerNames.get().stream()
                                .filter(hidden.negate())
                                .collect(Collectors.toUnmodifiableSet()),
                other,
                remote,
                body,
                connection,
                abandoned);
    }

    /// A copy that stands for a request of another protocol. Its target stays, for the audit log.
    public Request forPath(String otherPath, Supplier<byte[]> otherBody) {
        return new Request(
                method,
                target,
                otherPath,
                query,
                header,
                headerNames,
                credentials,
                remote,
                otherBody,
                connection,
                abandoned);
    }

    /// The first value of a header field, empty if absent.
    ///
    /// @param name in lower case
    public String header(String name) {
        List<String> texts = header.apply(name);
        return texts.isEmpty() ? "" : texts.getFirst();
    }

    /// All values of a header field that may be repeated.
    ///
    /// @param name in lower case
    public List<String> headers(String name) {
        return header.apply(name);
    }
}
