package io.leme.gateway.http.filter;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.audit.AuditTrail;
import io.leme.gateway.audit.AuditedObject;
import io.leme.gateway.audit.AuditedRequest;
import io.leme.gateway.audit.RequestAudit;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.HttpField;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.ReplyEnd;
import io.leme.gateway.http.Request;
import io.leme.gateway.http.request.RequestInfo;
import io.leme.machinery.audit.AuditLevel;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.status.ApiErrors;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;

/// Records the audit events of HTTP requests, in two steps of the chain: [#handle] encloses
/// authentication, and [#receive] follows it, because the policy depends on the user.
///
/// `ResponseComplete` is recorded before the response is sent, unless that is a stream.
record AuditFilter(AuditTrail trail) {
    private static final Pattern DISCOVERY = Pattern.compile("/apis?(/.*)?");

    Reply handle(Exchange exchange, Handler next) {
        RequestAudit audit = trail.open(describe(exchange));
        exchange.setAudit(audit);
        Reply reply;
        try {
            reply = audit.annotations().around(() -> next.handle(exchange));
        } catch (RuntimeException | Error failure) {
            fail(exchange, audit, failure);
            throw failure;
        }
        if (!audit.isClassified()) {
            audit.refuse(caller(exchange), reply.code());
            return reply;
        }
        return audit.records(AuditLevel.METADATA) ? answered(exchange, audit, reply) : reply;
    }

    /// Records `RequestReceived`.
    static Reply receive(Exchange exchange, Handler next) {
        exchange.audit().ifPresent(audit -> audit.receive(exchange.user()));
        if (Thread.currentThread().isInterrupted()) {
            throw ApiErrors.timeout("the audit backend has not answered in time");
        }
        return next.handle(exchange);
    }

    private static void fail(Exchange exchange, RequestAudit audit, Throwable failure) {
        if (audit.isClassified()) {
            audit.fail(failure);
        } else {
            audit.refuse(caller(exchange), failure);
        }
    }

    /// The user of a request that ended during authentication, if known.
    private static Optional<User> caller(Exchange exchange) {
        return Optional.of(exchange.user()).filter(user -> !user.equals(User.ANONYMOUS));
    }

    private Reply answered(Exchange exchange, RequestAudit audit, Reply reply) {
        if (audit.records(AuditLevel.REQUEST_RESPONSE) && reply instanceof Reply.Full full) {
            discoveryDocument(exchange, full).ifPresent(audit::setResponseObject);
        }
        boolean webSocket =
                reply instanceof Reply.Stream
                        && exchange.request().header("upgrade").equalsIgnoreCase("websocket");
        audit.respond(webSocket ? Reply.SWITCHING_PROTOCOLS : reply.code());
        if (ReplyEnd.isPending(reply)) {
            return ReplyEnd.before(reply, completion(audit));
        }
        audit.complete();
        return reply;
    }

    /// The only documents beside resources that kube-apiserver records.
    private static Optional<ObjectNode> discoveryDocument(Exchange exchange, Reply.Full reply) {
        if (!(exchange.info() instanceof RequestInfo.OfPath(String path, _))
                || reply.code() != Reply.OK
                || !DISCOVERY.matcher(path).matches()
                || reply.fields().stream().noneMatch(AuditFilter::isJson)) {
            return Optional.empty();
        }
        try {
            return Optional.of(JsonText.parseStored(reply.body()));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private static boolean isJson(HttpField field) {
        return field.name().equals("content-type") && field.value().startsWith("application/json");
    }

    /// May be run by any thread, and more than once.
    private Runnable completion(RequestAudit audit) {
        var ended = new AtomicBoolean();
        return () -> {
            if (ended.compareAndSet(false, true)) {
                trail.completeLater(audit);
            }
        };
    }

    static AuditedRequest describe(Exchange exchange) {
        Request request = exchange.request();
        RequestInfo info = exchange.info();
        Optional<AuditedObject> object =
                info instanceof RequestInfo.OfResource of
                        ? Optional.of(
                                new AuditedObject(
                                        new GroupVersionResource(
                                                of.group(), of.version(), of.resource()),
                                        of.subresource(),
                                        of.namespace(),
                                        of.name()))
                        : Optional.empty();
        return new AuditedRequest(
                exchange.auditId(),
                request.target(),
                info.path(),
                info.verb(),
                object,
                SourceIps.of(request),
                request.header("user-agent"),
                info.isLongRunning() || info.verb().equals("proxy"));
    }
}
