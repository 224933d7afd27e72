package io.leme.gateway.audit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.common.syntax.GoDuration;
import io.leme.gateway.audit.AuditEvent.Bodies;
import io.leme.machinery.audit.AuditAnnotations;
import io.leme.machinery.audit.AuditLevel;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.memory.RequestMemory;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.ApiStatus;
import io.leme.machinery.meta.status.StatusReason;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// Collects the data of one request that its audit level requires, and records its events.
///
/// Threads: one at a time.
public final class RequestAudit {
    /// Kubernetes annotates the requests that take longer.
    private static final Duration SLOW = Duration.ofMillis(500);

    private static final int OK = 200;
    private static final int INTERNAL_ERROR = 500;

    /// A list is in memory as a growing buffer, its copy, that without managed fields, and a line.
    private static final int COPIES_OF_LIST = 4;

    private final AuditTrail.Parts trail;
    private final AuditedRequest request;
    private final Instant received;
    private final AuditAnnotations annotations = new AuditAnnotations(AuditLevel.METADATA);
    private AuditPolicy.Scope scope = AuditPolicy.Scope.NOTHING;
    private boolean classified;
    private Optional<User> user = Optional.empty();
    private Optional<AuditEvent.Impersonation> impersonation = Optional.empty();
    private Optional<AuditedObject> object;
    private Optional<ObjectNode> status = Optional.empty();
    private Optional<AuditEvent.Outcome> outcome = Optional.empty();
    private Bodies bodies = Bodies.NONE;
    private Map<String, String> lastAnnotations = Map.of();

    /// Writes the compact JSON of a list or a table.
    @FunctionalInterface
    public interface ListContent {
        void writeTo(OutputStream out) throws IOException;
    }

    RequestAudit(AuditTrail.Parts trail, AuditedRequest request) {
        this.trail = trail;
        this.request = request;
        this.received = trail.clock().instant();
        this.object = request.object();
    }

    /// The audit ID of the request.
    public String id() {
        return request.id();
    }

    /// Keeps the body of the response out of the events, whatever the policy asks for.
    public void omitResponse() {
        if (records(AuditLevel.REQUEST_RESPONSE)) {
            scope =
                    new AuditPolicy.Scope(
                            AuditLevel.REQUEST, scope.omitStages(), scope.omitManagedFields());
            annotations.setLevel(AuditLevel.REQUEST);
        }
    }

    /// Audits a read that this request makes for its caller, as the policy would audit an ordinary
    /// request for it. The events have the ID and the URI of this request, and no objects.
    ///
    /// @throws ApiException InternalError, before the read, if a strict backend has not stored the
    ///   event
    public <T> T auditRead(String verb, AuditedObject target, Supplier<T> read) {
        var audit =
                new RequestAudit(
                        trail,
                        new AuditedRequest(
                                request.id(),
                                request.uri(),
                                request.path(),
                                verb,
                                Optional.of(target),
                                request.sourceIps(),
                                request.userAgent(),
                                false));
        audit.impersonation = impersonation;
        audit.receive(user.orElseThrow());
        T result;
        try {
            result = read.get();
        } catch (RuntimeException failure) {
            audit.fail(failure);
            throw failure;
        }
        audit.respond(OK);
        audit.complete();
        return result;
    }

    public AuditAnnotations annotations() {
        return annotations;
    }

    /// Whether the policy has been asked.
    public boolean isClassified() {
        return classified;
    }

    /// Whether the policy has chosen that level or a higher one.
    public boolean records(AuditLevel level) {
        return scope.level().isAtLeast(level);
    }

    /// Asks the policy, and records the stage `RequestReceived`.
    ///
    /// @throws ApiException InternalError if a strict backend has not stored the event
    public void receive(User caller) {
        classify(Optional.of(caller));
        if (!record(AuditStage.REQUEST_RECEIVED)) {
            trail.metrics().countRejectedRequest();
            scope = AuditPolicy.Scope.NOTHING;
            throw ApiErrors.internal("failed to store audit event");
        }
    }

    /// Records a request that is refused before it was [received][#receive]. As in Kubernetes, its
    /// only stage is `ResponseStarted`.
    ///
    /// @param caller empty if it was not authenticated
    public void refuse(Optional<User> caller, Throwable failure) {
        classify(caller);
        if (failure instanceof ApiException refusal) {
            setStatus(refusal.status());
            recordRefusal(refusal.status().code());
        } else {
            fail(failure);
        }
    }

    /// Like [#refuse(Optional, Throwable)], for a response that is no `Status`.
    public void refuse(Optional<User> caller, int code) {
        classify(caller);
        recordRefusal(code);
    }

    private void recordRefusal(int code) {
        outcome = Optional.of(new AuditEvent.Outcome(code, status));
        boolean _ = record(AuditStage.RESPONSE_STARTED);
    }

    private void classify(Optional<User> caller) {
        classified = true;
        user = caller;
        scope = trail.policy().scopeOf(caller, request);
        annotations.setLevel(scope.level());
        trail.metrics().countLevel(scope.level());
    }

    /// @param constraint the verb that has granted it; empty for the unconstrained `impersonate`
    public void setImpersonatedUser(User other, String constraint) {
        impersonation = Optional.of(new AuditEvent.Impersonation(other, constraint));
    }

    /// Takes the decoded body of the request, which may change afterwards.
    public void setRequestObject(ObjectNode body) {
        object = object.map(named -> named.completedBy(ObjectMeta.of(body)));
        if (records(AuditLevel.REQUEST)) {
            bodies = new Bodies(reduced(JsonText.compact(body)), bodies.response());
        }
    }

    /// Takes a patch or the configuration of a server-side apply, as it is.
    public void setRequestPatch(JsonNode patch) {
        if (records(AuditLevel.REQUEST)) {
            bodies = new Bodies(JsonText.compact(patch), bodies.response());
        }
    }

    /// @param json not changed afterwards
    public void setResponseObject(byte[] json) {
        if (records(AuditLevel.REQUEST_RESPONSE)) {
            bodies = new Bodies(bodies.request(), inOneLine(reduced(json)));
        }
    }

    /// Takes a response that may be a `Status`.
    public void setResponseObject(ObjectNode tree) {
        if (tree.path("kind").asText().equals("Status")
                && tree.path("apiVersion").asText().equals("v1")) {
            status = Optional.of(tree);
        }
        if (records(AuditLevel.REQUEST_RESPONSE)) {
            setResponseObject(JsonText.compact(tree));
        }
    }

    private void setStatus(ApiStatus error) {
        if (records(AuditLevel.METADATA)) {
            setResponseObject(error.toJson());
        }
    }

    /// Takes a list or a table. One that is too long is left out, and the events say so.
    ///
    /// @param objects from which the content is made
    /// @throws ApiException TooManyRequests if a read finds no memory for the copies
    public void setResponseList(List<ApiObject> objects, ListContent content) {
        if (!records(AuditLevel.REQUEST_RESPONSE)) {
            return;
        }
        // A deletion has happened by now, and must not be refused any more.
        if (request.verb().equals("list")) {
            long bytes = objects.stream().mapToLong(each -> each.json().length).sum();
            RequestMemory.charge(COPIES_OF_LIST * Math.min(bytes, trail.maxListBytes()));
        }
        var json = new LimitedOutput(trail.maxListBytes());
        try {
            content.writeTo(json);
            setResponseObject(json.toByteArray());
        } catch (IOException tooLong) {
            annotations.add(AuditEvent.TRUNCATED, "true");
        }
    }

    /// Another program may have stored the text with line breaks, which in JSON are white space.
    private static byte[] inOneLine(byte[] json) {
        for (byte each : json) {
            if (each == '\n' || each == '\r') {
                String text = new String(json, StandardCharsets.UTF_8);
                return text.replace('\n', ' ').replace('\r', ' ').getBytes(StandardCharsets.UTF_8);
            }
        }
        return json;
    }

    private byte[] reduced(byte[] json) {
        return scope.omitManagedFields() ? ManagedFieldsRemoval.of(json) : json;
    }

    /// Sets annotations that only the event of `ResponseComplete` has.
    public void setLastAnnotations(Map<String, String> last) {
        lastAnnotations = last;
    }

    /// Takes the code of the response, and records `ResponseStarted` for a long-running request.
    public void respond(int code) {
        outcome = Optional.of(new AuditEvent.Outcome(code, status));
        if (request.longRunning()) {
            boolean _ = record(AuditStage.RESPONSE_STARTED);
        }
    }

    /// Records the stage `ResponseComplete`.
    public void complete() {
        if (!records(AuditLevel.METADATA)) {
            return;
        }
        lastAnnotations.forEach(annotations::add);
        Duration took = Duration.between(received, trail.clock().instant());
        if (took.compareTo(SLOW) > 0) {
            annotations.add("apiserver.latency.k8s.io/total", GoDuration.format(took.toNanos()));
        }
        boolean _ = record(AuditStage.RESPONSE_COMPLETE);
    }

    /// Records the end of a request that has thrown.
    public void fail(Throwable failure) {
        if (failure instanceof ApiException refusal) {
            setStatus(refusal.status());
            respond(refusal.status().code());
            complete();
            return;
        }
        // The message of an unexpected exception may quote a body, which the level may not allow.
        ObjectNode panic =
                JsonNodeFactory.instance
                        .objectNode()
                        .put("status", "Failure")
                        .put("message", "APIServer panic'd: " + failure.getClass().getName())
                        .put("reason", StatusReason.INTERNAL_ERROR.text());
        outcome = Optional.of(new AuditEvent.Outcome(INTERNAL_ERROR, Optional.of(panic)));
        boolean _ = record(AuditStage.PANIC);
    }

    /// @return false if the request must not go on
    private boolean record(AuditStage stage) {
        if (!records(AuditLevel.METADATA) || scope.omitStages().contains(stage)) {
            return true;
        }
        Instant time = stage == AuditStage.REQUEST_RECEIVED ? received : trail.clock().instant();
        return trail.record(
                new AuditEvent(
                        scope.level(),
                        stage,
                        request,
                        received,
                        time,
                        user,
                        impersonation,
                        object,
                        outcome,
                        bodies,
                        annotations.toMap()));
    }

    /// Collects bytes, and fails with an `IOException` when they exceed a limit.
    private static final class LimitedOutput extends OutputStream {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private final long maxBytes;

        LimitedOutput(long maxBytes) {
            this.maxBytes = maxBytes;
        }

        @Override
        public void write(int next) throws IOException {
            requireRoom(1);
            bytes.write(next);
        }

        @Override
        public void write(byte[] more, int offset, int length) throws IOException {
            requireRoom(length);
            bytes.write(more, offset, length);
        }

        private void requireRoom(int length) throws IOException {
            if (length > maxBytes - bytes.size()) {
                throw new IOException("more than " + maxBytes + " bytes");
            }
        }

        byte[] toByteArray() {
            return bytes.toByteArray();
        }
    }
}
