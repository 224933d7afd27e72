package io.leme.gateway.telemetry;

import java.util.stream.Stream;

/// The samples of a scrape.
public record Samples(String text) {
    /// The sum of the series of a metric that have all these labels; 0 if there is none.
    ///
    /// @param labels as `name=value`
    public double sum(String name, String... labels) {
        return text.lines()
                .filter(line -> line.startsWith(name + "{") || line.startsWith(name + " "))
                .filter(line -> Stream.of(labels).allMatch(label -> has(line, label)))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    private static boolean has(String line, String label) {
        String quoted = label.replaceFirst("=", "=\"") + "\"";
        return line.contains("{" + quoted) || line.contains("," + quoted);
    }
}
