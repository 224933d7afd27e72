package io.leme.gateway.http.filter;

import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.request.RequestInfo;
import io.leme.gateway.telemetry.RequestMeasurement;
import io.leme.machinery.codec.BodyFormat;
import io.leme.machinery.codec.TreeCost;
import io.leme.machinery.codec.patch.PatchType;
import io.leme.machinery.memory.RequestMemory;
import io.leme.machinery.memory.Reservation;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.workqueue.WorkGate;
import java.util.Optional;

/// Charges a request for its body and its response. What depends on stored objects is charged where
/// they are read. Health checks are not charged, so that they answer under any load.
final class MemoryFilter implements Filter {
    /// A request's thread, headers, and work on a small object.
    private static final long REQUEST_BYTES = 32 * 1024;

    @Override
    public Reply handle(Exchange exchange, Handler next) {
        Reservation memory = RequestMemory.current().orElse(null);
        if (memory == null) {
            return next.handle(exchange);
        }
        memory.assignTo(exchange.user().name());
        if (exchange.info() instanceof RequestInfo.OfResource) {
            memory.charge(REQUEST_BYTES);
        }
        if (exchange.info().payload() != RequestInfo.Payload.OBJECTS
                && !exchange.info().isReading()) {
            // A write of keys charges for its own copies, because its body is not parsed.
            return next.handle(exchange);
        }
        return exchange.info().isReading() || exchange.info().isConnect()
                ? charged(next.handle(exchange), memory)
                : write(exchange, next, memory);
    }

    /// The response of a write is part of its first charge: it must not be refused afterwards.
    private static Reply write(Exchange exchange, Handler next, Reservation memory) {
        byte[] body = exchange.request().body().get();
        boolean json = isJson(exchange.request().header("content-type"), body);
        long cost = TreeCost.ofText(body.length) + (json ? TreeCost.ofRequestJson(body) : 0);
        // About half is for the result, which an update is charged for with the stored object too.
        long result = exchange.request().method().equals("POST") ? 0 : cost / 2;
        memory.charge(cost - result);
        memory.requireWorkspace(result);
        return RequestMemory.preemptibly(
                body.length, WorkGate.carry(RequestMeasurement.carry(() -> next.handle(exchange))));
    }

    /// The readers of YAML and protobuf charge for their trees themselves. YAML that begins like
    /// JSON is read as JSON.
    private static boolean isJson(String contentType, byte[] body) {
        if (body.length == 0 || body[0] == '{') {
            return true;
        }
        return BodyFormat.ofContentType(contentType)
                .map(format -> format == BodyFormat.JSON)
                .orElseGet(() ->
                        !PatchType.ofContentType(contentType).equals(Optional.of(PatchType.APPLY)));
    }

    private static Reply charged(Reply reply, Reservation memory) {
        if (reply instanceof Reply.Full full && full.bytesWhileSent() > REQUEST_BYTES) {
            memory.requireWorkspace(full.bytesWhileSent());
        } else if (reply instanceof Reply.Chunked chunked) {
            try {
                memory.charge(Reply.Chunked.BYTES_WHILE_SENT);
            } catch (ApiException refused) {
                chunked.source().stop();
                throw refused;
            }
        }
        return reply;
    }
}
