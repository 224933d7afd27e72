package io.leme.bench.compare;

import io.leme.testbed.cluster.LocalCluster;
import io.leme.testbed.cluster.ResourceMeter;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.Load;
import io.leme.testbed.load.Measurement;
import io.leme.testbed.load.Meter;
import io.leme.testbed.load.Pace;
import io.leme.testbed.load.Phases;
import io.leme.testbed.report.Figure;
import io.leme.testbed.report.Sample;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// One measurement on a running cluster: its conditions, and the figures that a workload reports.
public final class Trial {
    final ResourceMeter meter;
    final ServerGroup servers;
    final Connections connections;
    final Pace pace;
    final Phases phases;

    private final ClusterUnderTest tested;
    private final Map<Figure, Double> figures = new EnumMap<>(Figure.class);
    private Measurement measurement = Measurement.none();
    private Optional<String> otherFailure = Optional.empty();
    private long operations;

    /// @param others idle clusters, whose CPU time is measured too
    public Trial(ClusterUnderTest tested, Pace pace, Phases phases, List<ServerGroup> others) {
        this.tested = tested;
        this.servers = tested.servers();
        this.connections = tested.connections();
        this.pace = pace;
        this.phases = phases;
        this.meter = new ResourceMeter(servers, others);
    }

    /// The members of a bare store.
    LocalCluster cluster() {
        return tested.cluster();
    }

    /// Runs the load of this trial with its meter, and reports its rate and latencies.
    public Measurement measure(Load load) throws InterruptedException {
        return report(tested.driver(load, pace, phases).run(meter));
    }

    /// Runs a load whose result is not the trial's. Its first failure counts all the same.
    Measurement drive(Load load, Phases times, Meter running) throws InterruptedException {
        Measurement measured = tested.driver(load, pace, times).run(running);
        failWith(measured.firstFailure());
        return measured;
    }

    /// Reports the rate and latencies of the operations, by which the CPU time is divided.
    Measurement report(Measurement measured) {
        operations = measured.operations();
        reportRate(measured);
        return measured;
    }

    /// Reports the rate and latencies of operations whose CPU time is unknown.
    public void reportRate(Measurement measured) {
        measurement = measured;
        figures.putAll(Figure.of(measured));
    }

    /// The rate of the reported measurement.
    double rate() {
        return measurement.perSecond();
    }

    /// Reports a measurement's failures and histogram, without figures.
    Trial reportOnly(Measurement measured) {
        measurement = measured;
        return this;
    }

    /// Replaces the number and the rate of the operations by those of others in the same time.
    void countAs(long count) {
        operations = count;
        put(Figure.RATE, count / measurement.seconds());
    }

    public Trial put(Figure figure, double value) {
        figures.put(figure, value);
        return this;
    }

    /// Keeps the highest value of a figure.
    void raise(Figure figure, double value) {
        figures.merge(figure, value, Math::max);
    }

    /// The CPU time of the servers during the measurement, as a percentage of one core.
    public double cpuPercent() {
        return 100 * meter.cpuSeconds() / meter.seconds();
    }

    /// Adds the reported rate as a percentage of the rate without the disturbance.
    Trial compareWith(Measurement undisturbed) {
        return put(Figure.KEPT, 100 * rate() / undisturbed.perSecond());
    }

    /// Adds a failure that is not one of the reported requests, if there is one.
    void failWith(Optional<String> failure) {
        otherFailure = otherFailure.or(() -> failure);
    }

    public Sample sample(String scenario, int round, Optional<Sample.LoadPoint> point) {
        Map<Figure, Double> all = meter.figures(operations);
        if (meter.seconds() > 0) {
            all.put(Figure.MEMORY, meter.residentMebibytes());
        }
        all.putAll(figures);
        Measurement shown = otherFailure.map(measurement::withFailure).orElse(measurement);
        return new Sample(scenario, tested.program().name(), round, all, shown, point);
    }
}
