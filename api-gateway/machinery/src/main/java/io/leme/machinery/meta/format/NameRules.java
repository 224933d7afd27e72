package io.leme.machinery.meta.format;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// Validates names, label keys and label values. Each method returns the error texts of Kubernetes;
/// none if the value is valid.
public final class NameRules {
    private static final String LABEL_1123 = "[a-z0-9]([-a-z0-9]*[a-z0-9])?";
    private static final String SUBDOMAIN_1123 = LABEL_1123 + "(\\." + LABEL_1123 + ")*";
    private static final String SEARCH_LABEL = "_?[a-z0-9]([-_a-z0-9]*[a-z0-9])?";
    private static final String LABEL_1035 = "[a-z]([-a-z0-9]*[a-z0-9])?";
    private static final String QUALIFIED = "([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]";
    private static final String LABEL_VALUE = "(" + QUALIFIED + ")?";
    private static final String DATA_KEY = "[-._a-zA-Z0-9]+";

    private static final Pattern SEARCH_LABEL_PATTERN = Pattern.compile(SEARCH_LABEL);
    private static final Pattern LABEL_1035_PATTERN = Pattern.compile(LABEL_1035);
    private static final Pattern PORT_NAME_PATTERN = Pattern.compile("[-a-z0-9]+");
    private static final Pattern DATA_KEY_PATTERN = Pattern.compile(DATA_KEY);

    private static final int MAX_LABEL_BYTES = 63;
    private static final int MAX_SUBDOMAIN_BYTES = 253;
    private static final int MAX_PORT_NAME_BYTES = 15;

    /// The length limits of names are in bytes like those of labels, but Kubernetes' error texts
    /// say characters.
    private static final String CHARACTERS = "characters";

    private static final String BYTES = "bytes";

    /// A character of Java has at most this many bytes in UTF-8.
    private static final int MAX_CHARACTER_BYTES = 3;

    private static final String NO_LABEL =
            "a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-',"
                    + " and must start and end with an alphanumeric character"
                    + examples(LABEL_1123, "my-name", "123-abc");
    private static final String NO_SUBDOMAIN =
            "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters,"
                    + " '-' or '.', and must start and end with an alphanumeric character"
                    + examples(SUBDOMAIN_1123, "example.com");
    private static final String NO_QUALIFIED_NAME =
            "must consist of alphanumeric characters, '-', '_' or '.', and must start and end with"
                    + " an alphanumeric character"
                    + examples(QUALIFIED, "MyName", "my.name", "123-abc");
    private static final String NO_LABEL_VALUE =
            "a valid label must be an empty string or consist of alphanumeric characters, '-', '_'"
                    + " or '.', and must start and end with an alphanumeric character"
                    + examples(LABEL_VALUE, "MyValue", "my_value", "12345");

    private NameRules() {}

    /// Names of namespaces: at most 63 bytes.
    public static List<String> dnsLabel(String value) {
        if (value.contains(".") && LabelSyntax.isSubdomain(value)) {
            List<String> problems = new ArrayList<>(tooLong(value, MAX_LABEL_BYTES, CHARACTERS));
            problems.add("must not contain dots");
            return problems;
        }
        return check(value, MAX_LABEL_BYTES, CHARACTERS, LabelSyntax::isDnsLabel, NO_LABEL);
    }

    /// Names of most objects: at most 253 bytes.
    public static List<String> dnsSubdomain(String value) {
        return subdomain(value, CHARACTERS);
    }

    private static List<String> subdomain(String value, String unit) {
        return check(value, MAX_SUBDOMAIN_BYTES, unit, LabelSyntax::isSubdomain, NO_SUBDOMAIN);
    }

    /// Search domains, whose labels may contain underscores.
    public static List<String> searchDomain(String value) {
        return check(
                value,
                MAX_SUBDOMAIN_BYTES,
                CHARACTERS,
                each ->
                        Arrays.stream(each.split("\\.", -1))
                                .allMatch(part -> SEARCH_LABEL_PATTERN.matcher(part).matches()),
                "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric "
                        + "characters, '_', '-' or '.', and must start and end with an alphanumeric"
                        + " character"
                        + examples(SEARCH_LABEL + "(\\." + SEARCH_LABEL + ")*", "example.com"));
    }

    /// Names of services: at most 63 bytes, beginning with a letter.
    public static List<String> dns1035Label(String value) {
        return check(
                value,
                MAX_LABEL_BYTES,
                LABEL_1035_PATTERN,
                "a DNS-1035 label must consist of lower case alphanumeric characters or '-', start"
                        + " with an alphabetic character, and end with an alphanumeric character"
                        + examples(LABEL_1035, "my-name", "abc-123"));
    }

    /// Names of RBAC objects: any single segment of a URL path.
    public static List<String> pathSegment(String value) {
        if (value.equals(".") || value.equals("..")) {
            return List.of("may not be '" + value + "'");
        }

        List<String> problems = new ArrayList<>();
        for (String character : List.of("/", "%")) {
            if (value.contains(character)) {
                problems.add("may not contain '" + character + "'");
            }
        }
        return problems;
    }

    /// Keys of labels and annotations, and finalizers: `[prefix/]name`.
    public static List<String> qualifiedName(String value) {
        String[] parts = value.split("/", -1);
        if (parts.length > 2) {
            return List.of(
                    "a valid label key "
                            + NO_QUALIFIED_NAME
                            + " with an optional DNS subdomain prefix and '/' (e.g. "
                            + "'example.com/MyName')");
        }

        List<String> problems = new ArrayList<>();
        String name = parts[parts.length - 1];
        if (parts.length == 2) {
            if (parts[0].isEmpty()) {
                problems.add("prefix part must be non-empty");
            } else {
                subdomain(parts[0], BYTES)
                        .forEach(problem -> problems.add("prefix part " + problem));
            }
        }
        if (name.isEmpty()) {
            problems.add("name part must be non-empty");
        } else if (bytes(name) > MAX_LABEL_BYTES) {
            problems.add("name part must be no more than " + MAX_LABEL_BYTES + " bytes");
        }
        if (!LabelSyntax.isQualifiedName(name)) {
            problems.add("name part " + NO_QUALIFIED_NAME);
        }
        return problems;
    }

    public static List<String> labelValue(String value) {
        return check(
                value,
                MAX_LABEL_BYTES,
                BYTES,
                each -> each.isEmpty() || LabelSyntax.isQualifiedName(each),
                NO_LABEL_VALUE);
    }

    /// Names of ports: at most 15 bytes of letters, digits and single hyphens.
    public static List<String> portName(String value) {
        List<String> problems = new ArrayList<>(tooLong(value, MAX_PORT_NAME_BYTES, CHARACTERS));
        if (!PORT_NAME_PATTERN.matcher(value).matches()) {
            problems.add("must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)");
        }
        if (value.chars().noneMatch(each -> each >= 'a' && each <= 'z')) {
            problems.add("must contain at least one letter (a-z)");
        }
        if (value.contains("--")) {
            problems.add("must not contain consecutive hyphens");
        }
        if (value.startsWith("-") || value.endsWith("-")) {
            problems.add("must not begin or end with a hyphen");
        }
        return problems;
    }

    /// Names of environment variables.
    public static List<String> environmentName(String value) {
        boolean printable = value.chars().allMatch(each -> each >= ' ' && each < 127);
        return printable && !value.contains("=")
                ? List.of()
                : List.of(
                        "a valid environment variable name must consist only of printable ASCII "
                                + "characters other than '='");
    }

    /// Hosts of ingresses: a subdomain whose first label is `*`.
    public static List<String> wildcardSubdomain(String value) {
        return check(
                value,
                MAX_SUBDOMAIN_BYTES,
                CHARACTERS,
                each -> each.startsWith("*.") && LabelSyntax.isSubdomain(each.substring(2)),
                "a wildcard DNS-1123 subdomain must start with '*.', followed by a valid DNS "
                        + "subdomain, which must consist of lower case alphanumeric characters, "
                        + "'-' or '.' and end with an alphanumeric character"
                        + examples("\\*\\." + SUBDOMAIN_1123, "*.example.com"));
    }

    /// Keys of `data` in config maps and secrets.
    public static List<String> dataKey(String value) {
        List<String> problems =
                new ArrayList<>(
                        check(
                                value,
                                MAX_SUBDOMAIN_BYTES,
                                DATA_KEY_PATTERN,
                                "a valid config key must consist of alphanumeric characters, "
                                        + "'-', '_' or '.'"
                                        + examples(DATA_KEY, "key.name", "KEY_NAME", "key-name")));
        if (value.equals(".")) {
            problems.add("must not be '.'");
        } else if (value.equals("..")) {
            problems.add("must not be '..'");
        } else if (value.startsWith("..")) {
            problems.add("must not start with '..'");
        }
        return problems;
    }

    private static List<String> check(String value, int maxBytes, Pattern pattern, String text) {
        return check(value, maxBytes, CHARACTERS, each -> pattern.matcher(each).matches(), text);
    }

    private static List<String> check(
            String value, int maxBytes, String unit, Predicate<String> rule, String text) {
        List<String> tooLong = tooLong(value, maxBytes, unit);
        if (rule.test(value)) {
            return tooLong;
        }
        List<String> problems = new ArrayList<>(tooLong);
        problems.add(text);
        return problems;
    }

    private static List<String> tooLong(String value, int maxBytes, String unit) {
        return value.length() * MAX_CHARACTER_BYTES > maxBytes && bytes(value) > maxBytes
                ? List.of("must be no more than " + maxBytes + " " + unit)
                : List.of();
    }

    private static int bytes(String value) {
        return value.getBytes(StandardCharsets.UTF_8).length;
    }

    private static String examples(String regex, String... examples) {
        return " (e.g. '"
                + String.join("',  or '", examples)
                + "', regex used for validation is '"
                + regex
                + "')";
    }
}
