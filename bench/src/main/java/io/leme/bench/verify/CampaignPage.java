package io.leme.bench.verify;

import io.leme.testbed.report.HtmlPage;
import java.util.Comparator;

/// Formats a campaign as one HTML page: the verdict, and a chart of each round.
public final class CampaignPage {
    private CampaignPage() {}

    public static String of(CampaignReport report) {
        var body = new StringBuilder();
        body.append("<h1>%s</h1>".formatted(HtmlPage.escape(report.verdict())));
        body.append(paragraph(report.conditions())).append(paragraph(report.faultSummary()));
        body.append(
                "<p>Operations for each quarter of a second:<span class='key k0'></span>answered"
                        + "<span class='key k1'></span>failed. Latency:<span class='key k0'></span>"
                        + "mean<span class='key k3'></span>longest. Point at a fault to see its"
                        + " target.</p>");
        report.rounds().stream()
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
