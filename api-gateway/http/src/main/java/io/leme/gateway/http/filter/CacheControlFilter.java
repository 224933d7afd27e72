package io.leme.gateway.http.filter;

import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.HttpField;
import io.leme.gateway.http.Reply;

/// Forbids caching of replies that don't set `Cache-Control` themselves.
final class CacheControlFilter implements Filter {
    private static final String NAME = "cache-control";

    @Override
    public Reply handle(Exchange exchange, Handler next) {
        Reply reply = next.handle(exchange);
        for (HttpField field : reply.fields()) {
            if (field.name().equals(NAME)) {
                return reply;
            }
        }
        return reply.with(NAME, "no-cache, private");
    }
}
