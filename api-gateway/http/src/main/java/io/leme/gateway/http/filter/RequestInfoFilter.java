package io.leme.gateway.http.filter;

import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.Request;
import io.leme.gateway.http.request.RequestInfoParser;

/// Parses the request's path and method into a [RequestInfo], before the caller is authenticated.
final class RequestInfoFilter implements Filter {
    @Override
    public Reply handle(Exchange exchange, Handler next) {
        Request request = exchange.request();
        exchange.setInfo(
                RequestInfoParser.parse(request.method(), request.path(), request.query()));
        return next.handle(exchange);
    }
}
