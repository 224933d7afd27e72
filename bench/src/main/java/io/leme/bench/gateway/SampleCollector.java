package io.leme.bench.gateway;

import io.leme.bench.load.Measurement;
import io.leme.bench.report.Figure;
import io.leme.bench.report.Results;
import io.leme.bench.report.Sample;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.HdrHistogram.Histogram;

/// Collects the samples of a run. Failed requests are listed as problems.
public final class SampleCollector {
    private final List<Sample> samples = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    public void add(
            ApiServer server,
            String scenario,
            int round,
            Map<Figure, Double> figures,
            Measurement measured) {
        samples.add(new Sample(scenario, server.name(), round, figures, measured));
        addFailures(scenario, measured);
    }

    /// Adds figures that no load has led to; none if they are not known.
    public void add(ApiServer server, String scenario, int round, Map<Figure, Double> figures) {
        if (!figures.isEmpty()) {
            var nothing = new Measurement(0, 1, new Histogram(1_000_000, 3), 0, Optional.empty());
            add(server, scenario, round, figures, nothing);
        }
    }

    public void addFailures(String description, Measurement measured) {
        measured.firstFailure()
                .ifPresent(first ->
                        addProblem(
                                "%s: %d failed, first: %s"
                                        .formatted(description, measured.failures(), first)));
    }

    public void addProblem(String text) {
        problems.add(text);
    }

    public Results results(String machine) {
        return new Results(machine, samples, problems);
    }
}
