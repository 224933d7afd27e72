package io.leme.gateway.audit;

import java.util.List;
import java.util.Optional;

/// The attributes of a request that are known before authentication.
///
/// @param uri path and query as received
/// @param path decoded, without the query
/// @param verb as authorization names it
/// @param object empty for a path that is no resource
/// @param sourceIps those that proxies have named, then that of the peer; none within the process
/// @param longRunning whether the request has the stage `ResponseStarted`
public record AuditedRequest(
        String id,
        String uri,
        String path,
        String verb,
        Optional<AuditedObject> object,
        List<String> sourceIps,
        String userAgent,
        boolean longRunning) {
    private static final int MAX_USER_AGENT_CHARS = 1024;

    public AuditedRequest {
        if (userAgent.length() > MAX_USER_AGENT_CHARS) {
            userAgent = userAgent.substring(0, MAX_USER_AGENT_CHARS) + "...TRUNCATED";
        }
    }
}
