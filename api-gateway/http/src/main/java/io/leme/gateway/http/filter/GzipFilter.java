package io.leme.gateway.http.filter;

import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.GzipMember;
import io.leme.gateway.http.GzipMember.GzipSource;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Message;
import io.leme.gateway.http.Reply;
import io.leme.machinery.meta.release.FeatureGate;
import io.leme.machinery.meta.release.Features;
import java.util.List;

/// Compresses large responses for clients that accept gzip, and lets watch lists compress their
/// events. What another server has answered is passed on as it is.
final class GzipFilter implements Filter {
    /// Below this size compression costs more than it saves; the limit of kube-apiserver.
    static final int SMALLEST = 128 * 1024;

    private final boolean responses;
    private final boolean watchLists;

    GzipFilter(Features features) {
        this.responses = features.enabled(FeatureGate.API_RESPONSE_COMPRESSION);
        this.watchLists = features.enabled(FeatureGate.WATCH_LIST_COMPRESSION);
    }

    @Override
    public Reply handle(Exchange exchange, Handler next) {
        if (!isAccepted(exchange.request().header("accept-encoding"))) {
            return next.handle(exchange);
        }
        if (watchLists) {
            exchange.allowCompressedWatchList();
        }
        Reply reply = next.handle(exchange);
        return responses && !exchange.isRelayed() ? compressed(reply) : reply;
    }

    /// As in kube-apiserver, `gzip` with a weight does not count.
    private static boolean isAccepted(String encodings) {
        for (String each : encodings.split(",", -1)) {
            if (each.strip().equals("gzip")) {
                return true;
            }
        }
        return false;
    }

    private static Reply compressed(Reply reply) {
        return switch (reply) {
            case Reply.Full(int code, var fields, byte[] body) when body.length > SMALLEST ->
                    new Reply.Full(code, fields, GzipMember.of(List.of(Message.of(body))))
                            .markedGzip();
            case Reply.Chunked(int code, var fields, var source) ->
                    new Reply.Chunked(code, fields, new GzipSource(source)).markedGzip();
            case Reply.Full _, Reply.Stream _, Reply.Upgrade _ -> reply;
        };
    }
}
