package io.leme.gateway.http.filter;

import io.leme.gateway.flow.FlowControl;
import io.leme.gateway.flow.RequestLimiter;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Reply;
import io.leme.gateway.telemetry.RequestMeasurement;

/// Runs requests by priority and fairness, and names their flow schema and priority level in the
/// response. A watch holds its seat until it is established. Requests for kubelets and pods need
/// none, as in kube-apiserver.
record FlowControlFilter(RequestLimiter flows) implements Filter {
    /// Plain text, as in Kubernetes: clients look only at the code and at `Retry-After`.
    private static final Reply REFUSED =
            Reply.text(429, "Too many requests, please try again later.\n")
                    .with("retry-after", "1");

    @Override
    public Reply handle(Exchange exchange, Handler next) {
        if (exchange.info().isConnect()) {
            return next.handle(exchange);
        }
        return flows.run(
                        exchange.user(),
                        AuthorizationFilter.action(exchange.info()),
                        found -> report(found, exchange),
                        () -> {
                            RequestMeasurement.markAdmitted();
                            return next.handle(exchange);
                        })
                .orElseGet(FlowControlFilter::refuse);
    }

    private static Reply refuse() {
        RequestMeasurement.markTerminated();
        return REFUSED;
    }

    private static void report(FlowControl.Classification found, Exchange exchange) {
        exchange.addResponseField("x-kubernetes-pf-flowschema-uid", found.schemaUid());
        exchange.addResponseField("x-kubernetes-pf-prioritylevel-uid", found.levelUid());
    }
}
