package io.leme.gateway.telemetry;

import io.leme.machinery.workqueue.QueueObserver;
import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import io.prometheus.metrics.core.datapoints.GaugeDataPoint;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.Histogram;

/// The metrics `workqueue_*` of the gateway's controllers. Queues with one name share their series.
/// Thread-safe.
public final class QueueMetrics implements QueueObserver.Source {
    private static final String NAME = "name";

    private final Gauge depth;
    private final Counter adds;
    private final Counter retries;
    private final Histogram waiting;
    private final Histogram working;

    /// At most one for each gateway.
    public QueueMetrics(RequestMetrics metrics) {
        MetricFamilies families = metrics.families();
        double[] bounds = MetricFamilies.exponential(1e-8, 10, 10);
        depth = families.gauge("workqueue_depth", "Keys that wait in a queue.", NAME);
        adds = families.counter("workqueue_adds_total", "Keys that have entered a queue.", NAME);
        retries =
                families.counter(
                        "workqueue_retries_total", "Keys that had to be processed again.", NAME);
        waiting =
                families.histogram(
                        "workqueue_queue_duration_seconds",
                        "Time for which a key has waited.",
                        bounds,
                        NAME);
        working =
                families.histogram(
                        "workqueue_work_duration_seconds", "Time to process a key.", bounds, NAME);
    }

    @Override
    public QueueObserver of(String queue) {
        return new OfQueue(
                depth.labelValues(queue),
                adds.labelValues(queue),
                retries.labelValues(queue),
                waiting.labelValues(queue),
                working.labelValues(queue));
    }

    private record OfQueue(
            GaugeDataPoint depth,
            CounterDataPoint adds,
            CounterDataPoint retries,
            DistributionDataPoint waiting,
            DistributionDataPoint working)
            implements QueueObserver {
        @Override
        public void added() {
            adds.inc();
            depth.inc();
        }

        @Override
        public void taken(long waitedNanos) {
            depth.dec();
            waiting.observe(MetricFamilies.seconds(waitedNanos));
        }

        @Override
        public void dropped(int keys) {
            depth.dec(keys);
        }

        @Override
        public void processed(long nanos, boolean done) {
            working.observe(MetricFamilies.seconds(nanos));
            if (!done) {
                retries.inc();
            }
        }
    }
}
