package io.leme.testbed.report;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.testbed.load.Measurement;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// All samples of a comparison, and the problems because of which samples are missing. The first
/// server is the one that the others are compared with.
public record Results(String machine, List<Sample> samples, List<String> problems) {
    private static final MathContext DIGITS = new MathContext(6);

    public Results {
        samples = List.copyOf(samples);
        problems = List.copyOf(problems);
    }

    public List<String> scenarios() {
        return samples.stream().map(Sample::scenario).distinct().toList();
    }

    public List<String> servers() {
        return samples.stream().map(Sample::server).distinct().toList();
    }

    /// The servers with samples of one scenario, in the order of [#servers].
    public List<String> servers(String scenario) {
        return servers().stream().filter(name -> !of(scenario, name).isEmpty()).toList();
    }

    /// The figures of a scenario, in the order of their declaration.
    public List<Figure> figures(String scenario) {
        return figures(samples.stream().filter(sample -> sample.scenario().equals(scenario)));
    }

    List<Figure> figures() {
        return figures(samples.stream());
    }

    private static List<Figure> figures(Stream<Sample> some) {
        return some.flatMap(sample -> sample.figures().keySet().stream())
                .distinct()
                .sorted()
                .toList();
    }

    public List<Sample> of(String scenario, String server) {
        return samples.stream()
                .filter(sample -> sample.scenario().equals(scenario))
                .filter(sample -> sample.server().equals(server))
                .toList();
    }

    /// The median of `server` divided by the median of `other`.
    public double ratio(Figure figure, String scenario, String server, String other) {
        return figure.over(of(scenario, server)).median()
                / figure.over(of(scenario, other)).median();
    }

    public Optional<String> failures(String scenario, String server) {
        return of(scenario, server).stream()
                .map(Sample::measurement)
                .reduce(Measurement::plus)
                .flatMap(Measurement::failureText);
    }

    /// One line of JSON for each sample.
    public String jsonLines() {
        return samples.stream().map(this::jsonLine).collect(Collectors.joining("\n", "", "\n"));
    }

    private String jsonLine(Sample sample) {
        ObjectNode line = JsonNodeFactory.instance.objectNode();
        line.put("scenario", sample.scenario());
        line.put("server", sample.server());
        line.put("round", sample.round());
        for (Figure figure : figures(sample.scenario())) {
            Double value = sample.figures().get(figure);
            if (value != null && Double.isFinite(value)) {
                line.put(figure.key, new BigDecimal(value).round(DIGITS));
            }
        }
        line.put("operations", sample.measurement().operations());
        line.put("seconds", sample.measurement().seconds());
        line.put("failures", sample.measurement().failures());
        sample.measurement().firstFailure().ifPresent(text -> line.put("firstFailure", text));
        line.put("machine", machine);
        return line.toString();
    }
}
