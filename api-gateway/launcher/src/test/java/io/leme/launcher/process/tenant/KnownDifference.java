package io.leme.launcher.process.tenant;

import java.util.Arrays;
import java.util.Optional;

/// The requests of the matrix that the gateway refuses with another status than kube-apiserver's.
enum KnownDifference {
    /// A `..` segment is refused before the caller is authenticated.
    PARENT_SEGMENT,

    /// A field selector does not stand in for the empty name before a subresource.
    EMPTY_NAME,

    /// A pod, a binding, an eviction or a pod certificate request in the empty namespace is refused
    /// earlier than in kube-apiserver.
    EMPTY_NAMESPACE,

    /// The system's priority classes can't be deleted with their collection either.
    SYSTEM_PRIORITY_CLASSES;

    private static final String IN_EMPTY_NAMESPACE =
            ".*/namespaces//(pods|bindings|podcertificaterequests)";

    /// @param own the gateway's status; only a refusal can be explained
    static Optional<KnownDifference> explain(AnswerMatrix.Row row, int own) {
        String request =
                row.request().method(row.target()) + " " + row.request().path(row.target());
        return Arrays.stream(values()).filter(each -> each.explains(request, own)).findFirst();
    }

    private boolean explains(String request, int own) {
        return switch (this) {
            case SYSTEM_PRIORITY_CLASSES ->
                    own == 403
                            && request.equals("DELETE /apis/scheduling.k8s.io/v1/priorityclasses");
            case PARENT_SEGMENT ->
                    own == 400 && (request.contains("/../") || request.contains("%2e%2e"));
            case EMPTY_NAME -> own == 400 && request.matches(".*//\\w+\\?fieldSelector=.*");
            case EMPTY_NAMESPACE ->
                    (own == 422 && request.matches(IN_EMPTY_NAMESPACE))
                            || (own == 400 && request.endsWith("/namespaces//pods/own/eviction"));
        };
    }
}
