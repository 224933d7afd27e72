package io.leme.gateway.http.filter;

import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.Request;
import io.leme.gateway.http.StatusReply;
import io.leme.gateway.http.request.NegotiatedMediaType;
import io.leme.machinery.codec.BodyFormat;
import io.leme.machinery.codec.ProtobufWriter;
import io.leme.machinery.codec.Yaml;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Turns exceptions of the later filters and handlers into a Status, in the encoding that the
/// client prefers, or in JSON if it accepts none of those on offer.
///
/// @param writer encodes Status objects
record ErrorFilter(ProtobufWriter writer) implements Filter {
    private static final Logger LOG = LoggerFactory.getLogger(ErrorFilter.class);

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
        BodyFormat encoding = encoding(request);
        return switch (encoding) {
            case JSON -> StatusReply.json(status);
            case YAML -> StatusReply.of(status, encoding, Yaml.text(status.toJson()));
            case PROTOBUF -> StatusReply.of(status, encoding, writer.write(status.toJson()));
        };
    }

    private static BodyFormat encoding(Request request) {
        try {
            return NegotiatedMediaType.negotiate(
                            request.header("accept"),
                            NegotiatedMediaType.ResponseKind.NO_METADATA,
                            true)
                    .encoding();
        } catch (ApiException _) {
            return BodyFormat.JSON;
        }
    }
}
