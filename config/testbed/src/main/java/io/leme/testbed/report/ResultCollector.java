package io.leme.testbed.report;

import io.grpc.StatusRuntimeException;
import io.leme.testbed.load.Measurement;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/// Collects the figures and problems of a benchmark, and reports its progress. Figures by which
/// servers are compared are [Sample]s. Others have free labels, and make up the rows of a table.
public final class ResultCollector {
    private final Consumer<String> progress;
    private final List<Sample> samples = new ArrayList<>();
    private final List<Map<String, String>> rows = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private Map<String, String> row = new LinkedHashMap<>();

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
        measured.failureText().ifPresent(text -> addProblem(what + ": " + text));
    }

    public void addProblem(String text) {
        problems.add(text);
        report(text);
    }

    /// Adds a figure to the current row.
    public void put(String label, String text) {
        row.put(label, text);
    }

    public void count(String label, long count) {
        put(label, String.format(Locale.ROOT, "%,d", count));
    }

    public void measure(String label, double value) {
        put(label, Spread.format(value));
    }

    public Map<String, String> row() {
        return row;
    }

    /// Begins a new row, and reports the finished one with a remark, which may be empty.
    public void endRow(String remark) {
        report(String.join("  ", row.values()) + remark);
        rows.add(row);
        row = new LinkedHashMap<>();
    }

    public void addNote(String text) {
        notes.add(text);
    }

    public List<String> problems() {
        return List.copyOf(problems);
    }

    public boolean passed() {
        return problems.isEmpty();
    }

    /// The finished rows, which must have the same labels, then the notes and the problems.
    public String text() {
        List<List<String>> table = new ArrayList<>();
        rows.stream().limit(1).forEach(first -> table.add(List.copyOf(first.keySet())));
        rows.forEach(each -> table.add(List.copyOf(each.values())));
        return TextTable.layOut(table)
                + TextTable.lines("", notes)
                + TextTable.lines("! ", problems);
    }

    public Results results(String machine) {
        return new Results(machine, samples, problems);
    }
}
