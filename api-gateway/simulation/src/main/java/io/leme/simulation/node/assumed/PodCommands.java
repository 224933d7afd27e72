package io.leme.simulation.node.assumed;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.TextList;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The commands, arguments and literal variables of the containers of a pod that have started, as
/// evidence of what they would write.
record PodCommands(String text) {
    private static final int MAX_NAME_CHARS = 253;
    private static final String NAME = "(?-i:([a-z0-9][a-z0-9.-]{0,252}+))(?![\\w$({/])";

    /// Between a flag or variable and its value, which may be `NAMESPACE/NAME`.
    private static final String IS = "[\"']?[=:\\s]++[\"']?(?:[a-z0-9-]{1,63}+/)?";

    private static final Pattern VARIABLE = Pattern.compile("\\$(?:[({](\\w++)[)}]|(\\w++))");

    private static final Map<ConfigKind, Pattern> NAMED =
            Stream.of(ConfigKind.values())
                    .collect(Collectors.toUnmodifiableMap(kind -> kind, PodCommands::namePattern));

    /// Not every flag that ends with `secret` counts, because its value may be a password.
    private static Pattern namePattern(ConfigKind kind) {
        String naming =
                "(?:%1$s[-_.]?name|--(?:(?:tls|cert|ca|webhook|target|output)-)?%1$s)"
                        .formatted(kind.word());
        return Pattern.compile("(?i)(?:" + naming + IS + "|" + kind.creation() + "[\"']?)" + NAME);
    }

    /// All containers of a pod that is about to succeed.
    static PodCommands ofAll(KubeObject pod) {
        return of(pod, _ -> true);
    }

    /// Empty if no container has started.
    static Optional<PodCommands> ofStarted(KubeObject pod) {
        Set<String> started =
                pod.asPod()
                        .containerStatuses()
                        .filter(each ->
                                each.path("state").has("running")
                                        || each.at("/state/terminated/exitCode").asInt(1) == 0)
                        .map(each -> each.path("name").asText(""))
                        .collect(Collectors.toSet());
        return started.isEmpty() ? Optional.empty() : Optional.of(of(pod, started::contains));
    }

    private static PodCommands of(KubeObject pod, Predicate<String> containers) {
        return new PodCommands(
                Stream.of("initContainers", "containers")
                        .flatMap(list -> pod.spec().path(list).valueStream())
                        .filter(each -> containers.test(each.path("name").asText("")))
                        .map(PodCommands::text)
                        .collect(Collectors.joining(" ; ")));
    }

    private static String text(JsonNode container) {
        Map<String, String> variables = new LinkedHashMap<>();
        for (JsonNode each : container.path("env")) {
            if (each.has("value")) {
                variables.put(each.path("name").asText(""), each.path("value").asText(""));
            }
        }
        List<String> words = new ArrayList<>(TextList.of(container.path("command")));
        words.addAll(TextList.of(container.path("args")));
        variables.forEach((name, value) -> words.add("; " + name + "=" + value));
        return VARIABLE.matcher(String.join(" ", words))
                .replaceAll(use -> Matcher.quoteReplacement(value(use, variables)));
    }

    private static String value(MatchResult use, Map<String, String> variables) {
        String value = variables.get(use.group(use.start(1) < 0 ? 2 : 1));
        return value == null || value.length() > MAX_NAME_CHARS ? use.group() : value;
    }

    /// What is clearly the name of such an object, as in `--secret-name=NAME` and `kubectl create
    /// secret tls NAME`.
    List<String> names(ConfigKind kind) {
        return Objects.requireNonNull(NAMED.get(kind))
                .matcher(text)
                .results()
                .map(each -> each.group(1))
                .distinct()
                .toList();
    }

    /// Whether a script creates such an object under a name that it computes.
    boolean computesName(ConfigKind kind) {
        return contains(kind.creation() + "[\"']?[a-z0-9.-]*+\\$");
    }

    /// Whether the name is the value of a flag or variable that has the kind in its own name.
    boolean mentionsAs(ConfigKind kind, String name) {
        return contains("(?i)" + kind.word() + "[\\w-]{0,63}+" + IS + word(name));
    }

    boolean mentions(String name) {
        return contains("(?<![\\w.-])" + word(name));
    }

    private static String word(String name) {
        return Pattern.quote(name) + "(?![\\w.-])";
    }

    private boolean contains(String pattern) {
        return Pattern.compile(pattern).matcher(text).find();
    }
}
