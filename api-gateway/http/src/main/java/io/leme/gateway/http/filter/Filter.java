package io.leme.gateway.http.filter;

import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Reply;
import java.util.List;

/// A step of the handler chain: works on a request before, after or instead of the next handler.
@FunctionalInterface
interface Filter {
    Reply handle(Exchange exchange, Handler next);

    /// Chains the filters in the given order, with the handler at the end.
    static Handler chain(List<Filter> steps, Handler last) {
        Handler handler = last;
        for (Filter step : steps.reversed()) {
            Handler next = handler;
            handler = exchange -> step.handle(exchange, next);
        }
        return handler;
    }
}
