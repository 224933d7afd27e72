package io.leme.gateway.telemetry;

import io.leme.gateway.outbound.DialObserver;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.Histogram;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// The metrics `apiserver_egress_dialer_*` of kube-apiserver. Thread-safe.
public final class EgressMetrics implements DialObserver {
    private static final String PREFIX = "apiserver_egress_dialer_dial_";
    private static final double[] BOUNDS = {0.005, 0.025, 0.1, 0.5, 2.5, 12.5};

    private final LongSupplier nanoTime;
    private final Counter starts;
    private final Histogram durations;

    /// The name of a counter would get the suffix `_total`.
    private final Gauge failures;

    /// @param scraped with which these metrics are scraped
    public EgressMetrics(RequestMetrics scraped) {
        nanoTime = scraped.nanoClock();
        MetricFamilies families = scraped.families();
        starts =
                families.counter(
                        PREFIX + "start_total", "Dials through a proxy.", "protocol", "transport");
        durations =
                families.histogram(
                        PREFIX + "duration_seconds",
                        "Time of successful dials.",
                        BOUNDS,
                        "protocol",
                        "transport");
        failures =
                families.gauge(
                        PREFIX + "failure_count",
                        "Failed dials.",
                        "protocol",
                        "transport",
                        "stage");
    }

    @Override
    public Consumer<DialObserver.Stage> started(String protocol, String transport) {
        long start = nanoTime.getAsLong();
        starts.labelValues(protocol, transport).inc();
        return stage -> {
            if (stage == DialObserver.Stage.DONE) {
                durations
                        .labelValues(protocol, transport)
                        .observe(MetricFamilies.seconds(nanoTime.getAsLong() - start));
            } else {
                failures.labelValues(protocol, transport, stage.name().toLowerCase(Locale.ROOT))
                        .inc();
            }
        };
    }
}
