package io.leme.machinery.codec.syntax;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.error.MarkedYAMLException;

/// Translates parser errors into the messages of Kubernetes' YAML library.
public final class YamlErrors {
    private static final Pattern DETAIL =
            Pattern.compile("(?<=found character) '[^']+'| \\S+\\(\\w+\\)");
    private static final Pattern EXPECTED = Pattern.compile("expected (.*), but (?:got|found) .*");

    private YamlErrors() {}

    static String text(MarkedYAMLException broken) {
        String problem = Optional.ofNullable(broken.getProblem()).orElse("can't be read");
        String brief = DETAIL.matcher(problem.split("\\. ", 2)[0]).replaceAll("");
        String words =
                EXPECTED.matcher(brief)
                        .replaceAll("did not find expected $1")
                        .replace("expected the node", "expected node")
                        .replace("are not allowed here", "are not allowed in this context");
        int line = broken.getProblemMark() == null ? 0 : broken.getProblemMark().getLine() + 1;
        return "yaml: line " + line + ": " + words;
    }

    public static String duplicates(List<String> errors) {
        return "yaml: unmarshal errors:\n  " + String.join("\n  ", errors);
    }
}
