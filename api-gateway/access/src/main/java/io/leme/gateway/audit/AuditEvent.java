package io.leme.gateway.audit;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.audit.AuditLevel;
import io.leme.machinery.meta.User;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// A request at one stage.
///
/// @param time when the request has reached the stage
/// @param user empty if the caller was not authenticated
/// @param annotations sorted by key
record AuditEvent(
        AuditLevel level,
        AuditStage stage,
        AuditedRequest request,
        Instant received,
        Instant time,
        Optional<User> user,
        Optional<Impersonation> impersonation,
        Optional<AuditedObject> object,
        Optional<Outcome> outcome,
        Bodies bodies,
        Map<String, String> annotations) {
    /// The annotation of events that lack a body for its size.
    static final String TRUNCATED = "audit.k8s.io/truncated";

    /// @param constraint the verb that has granted it; empty for the unconstrained `impersonate`
    record Impersonation(User user, String constraint) {}

    /// @param status the `Status` in the response, if that is its body
    record Outcome(int code, Optional<ObjectNode> status) {}

    /// Compact JSON; empty for a body that is not recorded.
    @SuppressWarnings("ArrayRecordComponent") // Events are written, and nobody compares them.
    record Bodies(byte[] request, byte[] response) {
        static final Bodies NONE = new Bodies(new byte[0], new byte[0]);
    }

    /// The event without its bodies, and marked as such.
    AuditEvent truncated() {
        Map<String, String> marked = new TreeMap<>(annotations);
        marked.put(TRUNCATED, "true");
        return new AuditEvent(
                level,
                stage,
                request,
                received,
                time,
                user,
                impersonation,
                object,
                outcome,
                Bodies.NONE,
                marked);
    }
}
