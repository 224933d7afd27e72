package io.leme.testbed.report;

import io.grpc.StatusRuntimeException;
import io.leme.testbed.load.Measurement;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/// Collects samples and problems during a benchmark, and reports its progress.
public final class ResultCollector {
    private final Consumer<String> progress;
    private final List<Sample> samples = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    /// A step that fails if a server is broken.
    @FunctionalInterface
    public interface Step {
        void run() throws IOException, InterruptedException;
    }

    public ResultCollector(Consumer<String> progress) {
        this.progress = progress;
    }

    public void report(String text) {
        progress.accept(text);
    }

    public void add(Sample sample) {
        samples.add(sample);
    }

    /// Runs a step. If it fails, records a problem and returns false, so that earlier results are
    /// not lost.
    public boolean attempt(String description, Step step) throws InterruptedException {
        report(description);
        try {
            step.run();
            return true;
        } catch (IOException
                | IllegalStateException
                | CompletionException
                | StatusRuntimeException broken) {
            addProblem(description + ": " + broken.getMessage());
            return false;
        }
    }

    /// Adds figures that involve no requests, unless there are none.
    public void addFigures(String scenario, String server, int round, Map<Figure, Double> figures) {
        if (!figures.isEmpty()) {
            add(new Sample(scenario, server, round, figures, Measurement.none()));
        }
    }

    /// Records a problem if any request has failed.
    public void addFailures(String what, Measurement measured) {
        String count = what + ": " + measured.failures() + " failed, first: ";
        measured.firstFailure().ifPresent(first -> addProblem(count + first));
    }

    public void addProblem(String text) {
        problems.add(text);
        report(text);
    }

    public Results results(String machine) {
        return new Results(machine, samples, problems);
    }
}
