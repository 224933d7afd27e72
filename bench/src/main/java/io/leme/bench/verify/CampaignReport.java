package io.leme.bench.verify;

import io.leme.bench.verify.RoundReport.InjectedAnomaly;
import io.leme.testbed.report.HtmlPage;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The reports of all rounds, and their totals.
///
/// @param conditions what was tested where
public record CampaignReport(String conditions, List<RoundReport> rounds) {

    /// False also without a fault, because nothing was tested then.
    public boolean passed() {
        return hasOnlyPassedRounds() && !faultCounts().isEmpty();
    }

    boolean hasOnlyPassedRounds() {
        return rounds.stream().allMatch(RoundReport::passed);
    }

    /// The number of faults of each kind.
    public SortedMap<String, Long> faultCounts() {
        var counts = new TreeMap<String, Long>();
        for (RoundReport round : rounds) {
            round.faults().forEach(fault -> counts.merge(fault.kind(), 1L, Long::sum));
        }
        return counts;
    }

    public String verdict() {
        List<InjectedAnomaly> anomalies =
                rounds.stream().flatMap(round -> round.anomalies().stream()).toList();
        String failure = hasOnlyPassedRounds() ? "FAILED, as no fault was injected" : "FAILED";
        return MessageText.format(
                "%s: %,d answered operations under %,d faults, %d violations, %d of %d injected"
                        + " anomalies detected",
                passed() ? "Passed" : failure,
                rounds.stream().mapToLong(round -> round.operations().answered()).sum(),
                rounds.stream().mapToLong(round -> round.faults().size()).sum(),
                rounds.stream().mapToLong(round -> round.violations().size()).sum(),
                anomalies.stream().filter(InjectedAnomaly::detected).count(),
                anomalies.size());
    }

    public String faultSummary() {
        return faultCounts().entrySet().stream()
                .map(count -> count.getKey() + " " + count.getValue())
                .collect(Collectors.joining(", ", "Faults: ", ""));
    }

    /// One HTML page with the verdict, and a chart of each round.
    String page() {
        var body = new StringBuilder();
        body.append("<h1>%s</h1>".formatted(HtmlPage.escape(verdict())));
        body.append(paragraph(conditions)).append(paragraph(faultSummary()));
        body.append(
                "<p>Operations for each quarter of a second:<span class='key k0'></span>answered"
                        + "<span class='key k1'></span>failed. Latency:<span class='key k0'></span>"
                        + "mean<span class='key k3'></span>longest. Point at a fault to see its"
                        + " target.</p>");
        rounds.stream()
                .sorted(Comparator.comparing(RoundReport::passed))
                .forEach(round -> body.append(section(round)));
        return HtmlPage.document("leme bench verify", body.toString());
    }

    private static String section(RoundReport round) {
        String problems = String.join("\n", round.problems());
        return "<h2>Seed %d, %s</h2>%s%s<div class='card wide'>%s</div>"
                .formatted(
                        round.seed(),
                        HtmlPage.escape(round.cluster()),
                        paragraph(round.counts()),
                        problems.isEmpty() ? "" : "<pre>" + HtmlPage.escape(problems) + "</pre>",
                        new RoundChart(round).svg());
    }

    private static String paragraph(String text) {
        return "<p>" + HtmlPage.escape(text) + "</p>";
    }
}
