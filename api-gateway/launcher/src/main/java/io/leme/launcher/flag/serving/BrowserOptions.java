package io.leme.launcher.flag.serving;

import io.leme.gateway.config.BrowserSettings;
import io.leme.launcher.flag.option.Option;
import io.leme.launcher.flag.option.OptionValues;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/// The options about browsers.
public final class BrowserOptions {
    private static final Option TRANSPORT_SECURITY =
            new Option(
                    "--strict-transport-security-directives",
                    "WORD[,WORD...]",
                    "Of the header Strict-Transport-Security: max-age=SECONDS,"
                            + " includeSubDomains, preload.");
    private static final Option ORIGINS =
            new Option(
                    "--cors-allowed-origins",
                    "REGEX[,REGEX...]",
                    "Origins whose scripts may call the gateway, such as //example\\.com(:|$).");

    private static final Option CONSOLE =
            Option.ofSwitch("--console", "false", "Serve the console for browsers at /console/.");
    public static final List<Option> ALL = List.of(TRANSPORT_SECURITY, ORIGINS, CONSOLE);

    private BrowserOptions() {}

    public static BrowserSettings settings(OptionValues values, List<String> problems) {
        List<String> directives = values.list(TRANSPORT_SECURITY);
        for (String each : directives) {
            if (!each.matches("includeSubDomains|preload|max-age=(\\d+|\"\\d+\")")) {
                problems.add(
                        "%s: %s is none of max-age=SECONDS, includeSubDomains, preload"
                                .formatted(TRANSPORT_SECURITY.name(), each));
            }
        }
        return new BrowserSettings(
                directives,
                values.list(ORIGINS).stream()
                        .flatMap(each -> origin(each, problems).stream())
                        .toList(),
                values.isOn(CONSOLE));
    }

    /// Without both ends, `example.com` would also allow `example.com.evil.net`.
    private static Optional<Pattern> origin(String regex, List<String> problems) {
        boolean hasStart = regex.contains("^") || regex.contains("//");
        boolean hasEnd = regex.contains("$") || regex.contains(":");
        if (!hasStart || !hasEnd) {
            problems.add(
                    "%s: %s does not pin to start/end of host in the origin header"
                            .formatted(ORIGINS.name(), regex));
        }
        try {
            return Optional.of(Pattern.compile(regex));
        } catch (PatternSyntaxException e) {
            problems.add(
                    "%s: %s is no regular expression: %s"
                            .formatted(ORIGINS.name(), regex, e.getDescription()));
            return Optional.empty();
        }
    }
}
