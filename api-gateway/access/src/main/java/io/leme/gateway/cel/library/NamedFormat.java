package io.leme.gateway.cel.library;

import io.leme.machinery.meta.format.NameRules;
import io.leme.machinery.meta.format.StringFormat;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// A format that expressions select by name; validates strings.
enum NamedFormat {
    DNS_1123_LABEL("dns1123Label", NameRules::dnsLabel),
    DNS_1123_SUBDOMAIN("dns1123Subdomain", NameRules::dnsSubdomain),
    DNS_1035_LABEL("dns1035Label", NameRules::dns1035Label),
    QUALIFIED_NAME("qualifiedName", NameRules::qualifiedName),
    DNS_1123_LABEL_PREFIX("dns1123LabelPrefix", prefix(NameRules::dnsLabel)),
    DNS_1123_SUBDOMAIN_PREFIX("dns1123SubdomainPrefix", prefix(NameRules::dnsSubdomain)),
    DNS_1035_LABEL_PREFIX("dns1035LabelPrefix", prefix(NameRules::dns1035Label)),
    LABEL_VALUE("labelValue", NameRules::labelValue),
    URI("uri", of(StringFormat.URI, "invalid URI for request")),
    UUID("uuid", of(StringFormat.UUID, "does not match the UUID format")),
    BYTE("byte", of(StringFormat.BYTE, "invalid base64")),
    DATE("date", of(StringFormat.DATE, "invalid date")),
    DATETIME("datetime", of(StringFormat.DATETIME, "invalid datetime"));

    private final String id;

    @SuppressWarnings("ImmutableEnumChecker") // A function of its argument alone.
    private final Function<String, List<String>> rule;

    NamedFormat(String id, Function<String, List<String>> rule) {
        this.id = id;
        this.rule = rule;
    }

    String id() {
        return id;
    }

    static Optional<NamedFormat> named(String id) {
        return Arrays.stream(values()).filter(each -> each.id.equals(id)).findFirst();
    }

    /// The problems of a string; empty if it is valid.
    Optional<List<String>> problems(String text) {
        List<String> problems = rule.apply(text);
        return problems.isEmpty() ? Optional.empty() : Optional.of(problems);
    }

    /// Validates the prefix of a generated name, which may end with a hyphen.
    private static Function<String, List<String>> prefix(Function<String, List<String>> rule) {
        return text ->
                rule.apply(
                        text.length() > 1 && text.endsWith("-")
                                ? text.substring(0, text.length() - 1) + "a"
                                : text);
    }

    private static Function<String, List<String>> of(StringFormat format, String problem) {
        return text -> format.matches(text) ? List.of() : List.of(problem);
    }
}
