package io.leme.simulation.node.pod;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.controllers.informer.Informer;
import io.leme.machinery.apiclient.KubeObject;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Checks the mounts of one container that have a `subPathExpr`. The API has checked a `subPath`,
/// but can't know what an expression becomes.
///
/// Threads: one.
final class SubPaths {
    /// Stands for a value that is not known here, and is taken to be a valid part of a path.
    private static final String UNKNOWN = "?";

    /// The names of the variables that a kubelet derives from Services.
    private static final Pattern OF_SERVICE =
            Pattern.compile(".+_(SERVICE_(HOST|PORT.*)|PORT(_[0-9]+_.+)?)");

    private final KubeObject pod;
    private final Informer configMaps;
    private final Informer secrets;
    private final VariableExpansion expansion = new VariableExpansion();
    private final Map<String, String> variables = new HashMap<>();

    /// Whether the pod starts without an object of `envFrom`, which might have had any variable.
    private boolean incomplete;

    SubPaths(KubeObject pod, Informer configMaps, Informer secrets) {
        this.pod = pod;
        this.configMaps = configMaps;
        this.secrets = secrets;
    }

    static Stream<String> expressions(JsonNode container) {
        return container
                .path("volumeMounts")
                .valueStream()
                .map(mount -> mount.path("subPathExpr").asText(""))
                .filter(expression -> !expression.isEmpty());
    }

    Optional<String> failure(JsonNode container) {
        container.path("envFrom").forEach(this::addAll);
        for (JsonNode each : container.path("env")) {
            value(each).ifPresent(value -> variables.put(each.path("name").asText(""), value));
        }
        return expressions(container).flatMap(each -> pathFailure(each).stream()).findFirst();
    }

    private Optional<String> pathFailure(String expression) {
        SortedSet<String> missing = new TreeSet<>();
        String path =
                expansion.expand(
                        expression,
                        name -> {
                            if (variable(name).orElse("").isEmpty()) {
                                missing.add(name);
                            }
                            return variable(name);
                        });
        if (!missing.isEmpty()) {
            return Optional.of("missing value for " + String.join(", ", missing));
        }
        if (path.startsWith("/")) {
            return Optional.of("error SubPath `%s` must not be an absolute path".formatted(path));
        }
        return ("/" + path + "/").contains("/../")
                ? Optional.of(
                        "unable to provision SubPath `%s`: must not contain '..'".formatted(path))
                : Optional.empty();
    }

    private Optional<String> variable(String name) {
        return Optional.ofNullable(variables.get(name))
                .or(() ->
                        Optional.of(UNKNOWN)
                                .filter(_ -> incomplete || OF_SERVICE.matcher(name).matches()));
    }

    private void addAll(JsonNode from) {
        boolean secret = from.has("secretRef");
        JsonNode reference = from.path(secret ? "secretRef" : "configMapRef");
        Optional<JsonNode> data = data(secret, reference);
        incomplete |= data.isEmpty() && !reference.path("optional").asBoolean();
        String prefix = from.path("prefix").asText("");
        data.ifPresent(all ->
                all.forEachEntry((key, value) -> variables.put(prefix + key, text(secret, value))));
    }

    /// Empty if an optional key is absent, which leaves the variable as it was.
    private Optional<String> value(JsonNode variable) {
        JsonNode from = variable.path("valueFrom");
        if (!from.isObject()) {
            return Optional.of(expansion.expand(variable.path("value").asText(""), this::variable));
        }
        String field = from.path("fieldRef").path("fieldPath").asText("");
        if (field.startsWith("metadata.")) {
            return Optional.of(VariableExpansion.field(pod.tree(), field));
        }
        boolean secret = from.has("secretKeyRef");
        JsonNode reference = from.path(secret ? "secretKeyRef" : "configMapKeyRef");
        return data(secret, reference)
                .map(all -> all.get(reference.path("key").asText("")))
                .map(value -> text(secret, value))
                .or(() ->
                        Optional.of(UNKNOWN).filter(_ -> !reference.path("optional").asBoolean()));
    }

    private Optional<JsonNode> data(boolean secret, JsonNode reference) {
        return (secret ? secrets : configMaps)
                .get(pod.namespace(), reference.path("name").asText(""))
                .map(object -> object.tree().path("data"));
    }

    private static String text(boolean secret, JsonNode value) {
        String text = value.asText("");
        return secret ? new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8) : text;
    }
}
