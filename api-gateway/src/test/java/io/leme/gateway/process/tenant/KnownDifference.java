package io.leme.gateway.process.tenant;

import java.util.Arrays;
import java.util.Optional;

/// The requests of the matrix that the gateway refuses with another status than kube-apiserver's.
enum KnownDifference {
    /// A `..` segment is refused before the caller is authenticated.
    PARENT_SEGMENT,

    /// A field selector does not stand in for the empty name before a subresource.
    EMPTY_NAME,

    /// A pod or an eviction in the empty namespace is refused before admission, which refuses it in
    /// kube-apiserver.
    EMPTY_NAMESPACE;

    /// @param own the gateway's status; only a refusal can be explained
    static Optional<KnownDifference> explain(AnswerMatrix.Row row, int own) {
        String path = row.request().path(row.target());
        return Arrays.stream(values()).filter(each -> each.explains(path, own)).findFirst();
    }

    private boolean explains(String path, int own) {
        return switch (this) {
            case PARENT_SEGMENT -> own == 400 && (path.contains("/../") || path.contains("%2e%2e"));
            case EMPTY_NAME -> own == 400 && path.matches(".*//\\w+\\?fieldSelector=.*");
            case EMPTY_NAMESPACE ->
                    (own == 422 && path.endsWith("/namespaces//pods"))
                            || (own == 400 && path.endsWith("/namespaces//pods/own/eviction"));
        };
    }
}
