package io.leme.gateway.http.probe;

import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.NotFoundPage;
import io.leme.gateway.http.Reply;
import io.leme.gateway.telemetry.RequestMeasurement;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Serves `/healthz`, `/livez` or `/readyz`: `ok`, or one line for each check if one fails or
/// `?verbose` is set. `?exclude=NAME` skips a check, and `/readyz/NAME` runs a single one.
public final class HealthHandler implements Handler {
    private static final Logger LOG = LoggerFactory.getLogger(HealthHandler.class);
    private static final int FAILED = 500;

    private final String name;
    private final List<HealthCheck> checks;
    private final List<HealthCheck> byPath;

    /// The checks whose failure has been logged, because a load balancer asks every few seconds.
    private final Set<String> failing = ConcurrentHashMap.newKeySet();

    /// @param name of the probe, such as `readyz`
    public HealthHandler(String name, List<HealthCheck> checks) {
        this(name, checks, List.of());
    }

    /// @param separate checks that run only at their own paths
    public HealthHandler(String name, List<HealthCheck> checks, List<HealthCheck> separate) {
        this.byPath = Stream.concat(checks.stream(), separate.stream()).toList();
        this.name = name;
        this.checks = List.copyOf(checks);
    }

    /// The paths that run a single check.
    public List<String> checkPaths() {
        return byPath.stream().map(check -> "/" + name + "/" + check.name()).toList();
    }

    @Override
    public Reply handle(Exchange exchange) {
        String path = exchange.request().path();
        if (path.length() > name.length() + 1) {
            return one(path.substring(name.length() + 2));
        }

        List<String> excluded = exchange.request().query().all("exclude");
        var text = new StringBuilder();
        boolean passed = true;
        for (HealthCheck check : checks) {
            if (excluded.contains(check.name())) {
                text.append("[+]").append(check.name()).append(" excluded: ok\n");
            } else if (passes(check)) {
                text.append("[+]").append(check.name()).append(" ok\n");
            } else {
                text.append("[-]").append(check.name()).append(" failed: reason withheld\n");
                passed = false;
            }
        }
        boolean verbose = exchange.request().query().first("verbose").isPresent();
        if (passed && !verbose) {
            return Reply.text(Reply.OK, "ok");
        }
        for (String each : excluded) {
            if (checks.stream().noneMatch(check -> check.name().equals(each))) {
                text.append("warn: some health checks cannot be excluded: no matches for \"")
                        .append(each)
                        .append("\"\n");
            }
        }
        text.append(name).append(passed ? " check passed\n" : " check failed\n");
        return Reply.text(passed ? Reply.OK : FAILED, text.toString());
    }

    private Reply one(String only) {
        return byPath.stream()
                .filter(check -> check.name().equals(only))
                .findFirst()
                .<Reply>map(check ->
                        passes(check)
                                ? passed()
                                : Reply.text(FAILED, "internal server error: reason withheld\n"))
                .orElseGet(NotFoundPage::reply);
    }

    /// Unlike the other replies of kube-apiserver's probes, this one has no `nosniff`.
    private static Reply passed() {
        return new Reply.Full(Reply.OK, List.of(), "ok".getBytes(StandardCharsets.UTF_8))
                .with("content-type", "text/plain; charset=utf-8");
    }

    private boolean passes(HealthCheck check) {
        Optional<String> fault = check.fault().get();
        RequestMeasurement.recordHealthCheck(name, check.name(), fault.isEmpty());
        if (fault.isEmpty()) {
            failing.remove(check.name());
        } else if (failing.add(check.name())) {
            LOG.info("{} check {} failed: {}", name, check.name(), fault.get());
        }
        return fault.isEmpty();
    }
}
