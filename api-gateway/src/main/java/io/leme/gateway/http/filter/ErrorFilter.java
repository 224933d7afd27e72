package io.leme.gateway.http.filter;

import io.leme.gateway.codec.ProtobufWriter;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.Request;
import io.leme.gateway.http.StatusReply;
import io.leme.gateway.http.request.NegotiatedMediaType;
import io.leme.gateway.meta.status.ApiErrors;
import io.leme.gateway.meta.status.ApiException;
import io.leme.gateway.meta.status.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Turns exceptions of the later filters and handlers into a Status, in the encoding that the
/// client prefers, or in JSON if it accepts none of those on offer.
final class ErrorFilter implements Filter {
    private static final Logger LOG = LoggerFactory.getLogger(ErrorFilter.class);

    private final ProtobufWriter writer;

    /// @param writer encodes Status objects
    ErrorFilter(ProtobufWriter writer) {
        this.writer = writer;
    }

    @Override
    public Reply handle(Exchange exchange, Handler next) {
        return exchange.withResponseFields(replyOrStatus(exchange, next));
    }

    private Reply replyOrStatus(Exchange exchange, Handler next) {
        try {
            return next.handle(exchange);
        } catch (ApiException e) {
            return reply(e.status(), exchange.request());
        } catch (RuntimeException e) {
            Request request = exchange.request();
            LOG.error("{} {} failed", request.method(), request.path(), e);
            return reply(
                    ApiErrors.internal("the gateway failed; its log says why").status(), request);
        }
    }

    private Reply reply(ApiStatus status, Request request) {
        return prefersProtobuf(request)
                ? StatusReply.of(
                        status,
                        NegotiatedMediaType.Encoding.PROTOBUF,
                        writer.write(status.toJson()))
                : StatusReply.json(status);
    }

    private static boolean prefersProtobuf(Request request) {
        try {
            NegotiatedMediaType accepted =
                    NegotiatedMediaType.negotiate(
                            request.header("accept"),
                            NegotiatedMediaType.ResponseKind.NO_METADATA,
                            true);
            return accepted.encoding() == NegotiatedMediaType.Encoding.PROTOBUF;
        } catch (ApiException _) {
            return false;
        }
    }
}
