package io.leme.gateway.http.filter;

import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.Request;
import io.leme.machinery.meta.RandomUuid;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gives every request an audit ID, and a line in the debug log. The client's own `Audit-ID` is
/// used if it sent one. Every response carries the ID, errors included.
public record AuditIdFilter(InstantSource clock) {
    /// The name of the header field.
    public static final String AUDIT_ID = "audit-id";

    private static final Logger LOG = LoggerFactory.getLogger("io.leme.audit");
    private static final int LONGEST_ID = 64;

    /// Whether a request has an ID of its own, or is logged.
    static boolean isNeededFor(Request request) {
        return LOG.isDebugEnabled() || !request.header(AUDIT_ID).isEmpty();
    }

    /// A new ID.
    public static String random() {
        return RandomUuid.of(ThreadLocalRandom.current()).toString();
    }

    public Reply handle(Exchange exchange, Handler next) {
        String sent = exchange.request().header(AUDIT_ID);
        boolean usable = !sent.isEmpty() && sent.length() <= LONGEST_ID;
        String id = usable ? sent : random();
        exchange.setAuditId(id);
        Reply reply = LOG.isDebugEnabled() ? logged(exchange, next) : next.handle(exchange);
        return reply.with(AUDIT_ID, id);
    }

    private Reply logged(Exchange exchange, Handler next) {
        Instant start = clock.instant();
        Reply reply = next.handle(exchange);
        LOG.debug(
                "{} {} {} by {}{} from {} in {} ms ({})",
                reply.code(),
                exchange.request().method(),
                exchange.request().path(),
                exchange.impersonator().orElse(exchange.user()).name(),
                exchange.impersonator().map(_ -> " as " + exchange.user().name()).orElse(""),
                exchange.request().remote(),
                Duration.between(start, clock.instant()).toMillis(),
                exchange.auditId());
        return reply;
    }
}
