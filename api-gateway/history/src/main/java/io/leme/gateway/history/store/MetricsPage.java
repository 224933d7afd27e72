package io.leme.gateway.history.store;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The text of a server's `/metrics`; empty if it could not be read.
public record MetricsPage(String text) {
    public static final MetricsPage NONE = new MetricsPage("");
    public static final int MAX_BYTES = 32 << 20;
    public static final String EXPIRIES = "leme_certificate_expiry_timestamp_seconds";
    public static final String INDEXED = "leme_index_progress_ratio";

    private static final String NUMBER = "(\\d+(?:\\.\\d+)?(?:[eE][+-]?\\d+)?)";

    /// The value of a series without labels; 0 if it is absent or infinite.
    double value(String name) {
        Matcher sample = Pattern.compile("\n" + name + " " + NUMBER).matcher(text);
        return sample.find() ? Double.parseDouble(sample.group(1)) : 0;
    }

    boolean has(String name) {
        return text.contains("\n" + name + " ");
    }

    /// The values of the series that have one label, by that label, in the order of the page.
    public Map<String, Double> byLabel(String name) {
        Map<String, Double> values = new LinkedHashMap<>();
        Pattern.compile("\n" + name + "\\{\\w+=\"(.*)\",?} " + NUMBER)
                .matcher(text)
                .results()
                .forEach(each -> values.put(each.group(1), Double.valueOf(each.group(2))));
        return values;
    }

    /// Null unless the server is of a release that exports them.
    @Nullable List<StoreHealth.BrokenLink> brokenLinks() {
        if (!text.contains("# TYPE leme_store_broken_link ")) {
            return null;
        }
        return Pattern.compile("\nleme_store_broken_link\\{from=\"(\\w+)\",to=\"(\\w+)\"")
                .matcher(text)
                .results()
                .map(each -> new StoreHealth.BrokenLink(each.group(1), each.group(2)))
                .toList();
    }

    /// The release of a member; null if it is not Leme.
    @Nullable String release() {
        return byLabel("leme_build_info").keySet().stream()
                .findFirst()
                .orElse(text.contains("\nleme_store_") ? "0.5 or earlier" : null);
    }

    /// The server's certificate that expires first.
    public StoreHealth.@Nullable Expiry firstExpiry() {
        return byLabel(EXPIRIES).entrySet().stream()
                .min(Map.Entry.comparingByValue())
                .map(first -> new StoreHealth.Expiry(first.getKey(), first.getValue().longValue()))
                .orElse(null);
    }
}
