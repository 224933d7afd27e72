package io.leme.gateway.kind.validation;

import com.fasterxml.jackson.databind.node.TextNode;
import io.leme.machinery.meta.format.NameRules;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/// Validates names that begin with, or are, a domain: those of drivers, controllers, webhooks,
/// signers and attributes.
public final class DomainNameValidation {
    private static final int MAX_DRIVER_NAME = 63;
    private static final int MAX_DOMAIN_BYTES = 253;
    private static final int MAX_SIGNER_BYTES = 571;
    private static final String PATH_FORM = "[A-Za-z0-9/\\-._~%!$&'()*+,;=:]+";
    private static final Pattern PATH = Pattern.compile(PATH_FORM);
    private static final Pattern C_IDENTIFIER = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");

    private static final Set<String> CEL_RESERVED =
            Set.of(
                    ("true false null in as break const continue else for function if import let "
                                    + "loop package namespace return var void while")
                            .split(" "));

    private DomainNameValidation() {}

    /// A provisioner is a qualified name in any case.
    static List<String> provisioner(String name) {
        return NameRules.qualifiedName(name.toLowerCase(Locale.ROOT));
    }

    /// The name of a CSI or device driver: a subdomain in any case.
    static List<String> driver(String name) {
        List<String> problems = new ArrayList<>();
        if (name.length() > MAX_DRIVER_NAME) {
            problems.add("may not be more than " + MAX_DRIVER_NAME + " bytes");
        }
        problems.addAll(NameRules.dnsSubdomain(name.toLowerCase(Locale.ROOT)));
        return problems;
    }

    /// The name of an attribute or capacity of a device: `ID` or `DOMAIN/ID`.
    public static List<String> attribute(String name) {
        int slash = name.indexOf('/');
        List<String> problems = new ArrayList<>();
        if (slash == 0) {
            problems.add("the domain must not be empty");
        } else if (slash > 0) {
            problems.addAll(driver(name.substring(0, slash)));
        }
        String id = name.substring(slash + 1);
        if (id.isEmpty() && slash >= 0) {
            problems.add("the name must not be empty");
        } else if (!C_IDENTIFIER.matcher(id).matches()) {
            problems.add(
                    "a valid C identifier must start with alphabetic character or '_', followed by"
                            + " a string of alphanumeric characters or '_' (e.g. 'my_name',  or"
                            + " 'MY_NAME',  or 'MyName', regex used for validation is"
                            + " '[A-Za-z_][A-Za-z0-9_]*')");
        }
        return problems;
    }

    /// As [#attribute], with a domain.
    static List<String> qualifiedAttribute(String name) {
        List<String> problems = new ArrayList<>(attribute(name));
        if (!name.contains("/")) {
            problems.add("a fully qualified name must be a domain and a name separated by a slash");
        }
        return problems;
    }

    /// The name of a pool of devices: subdomains that are parted by slashes.
    static List<String> pool(String name) {
        return Arrays.stream(name.split("/", -1))
                .flatMap(part -> NameRules.dnsSubdomain(part).stream())
                .toList();
    }

    /// A resource that is none of Kubernetes itself.
    static List<String> extendedResource(String name) {
        boolean extended =
                !ResourceNameValidation.isNative(name)
                        && !name.startsWith("requests.")
                        && NameRules.qualifiedName("requests." + name).isEmpty();
        return extended ? List.of() : List.of("must be a valid extended resource name");
    }

    /// The name of a variable of an admission policy.
    static List<String> celIdentifier(String name) {
        boolean valid = C_IDENTIFIER.matcher(name).matches() && !CEL_RESERVED.contains(name);
        return valid ? List.of() : List.of("must be a valid CEL identifier");
    }

    /// The name of a signer of certificates, `DOMAIN/NAME`.
    static void signer(ValidatedField signer) {
        String[] parts = signer.text().split("/", -1);
        if (parts.length != 2) {
            signer.invalid(
                    "must be a fully qualified domain and path of the form "
                            + "'example.com/signer-name'");
            return;
        }
        signer.with(TextNode.valueOf(parts[0])).requireAtMostBytes(MAX_DOMAIN_BYTES);
        String[] labels = parts[0].split("\\.", -1);
        labels(signer, parts[0], labels, NameRules::dnsLabel);
        if (labels.length < 2) {
            signer.invalid(
                    parts[0], "should be a domain with at least two segments separated by dots");
        }
        labels(signer, parts[1], parts[1].split("\\.", -1), NameRules::dnsSubdomain);
        signer.requireAtMostBytes(MAX_SIGNER_BYTES);
    }

    /// Only the first invalid label is reported.
    private static void labels(
            ValidatedField signer,
            String part,
            String[] labels,
            Function<String, List<String>> rule) {
        for (String label : labels) {
            List<String> problems = rule.apply(label);
            problems.forEach(problem ->
                    signer.invalid(part, "validating label \"" + label + "\": " + problem));
            if (!problems.isEmpty()) {
                return;
            }
        }
    }

    /// `DOMAIN/PATH`, such as the name of a controller.
    public static void path(ValidatedField name) {
        if (!name.isNonEmpty()) {
            name.required("");
            return;
        }
        int slash = name.text().indexOf('/');
        if (slash <= 0 || slash == name.text().length() - 1) {
            name.invalid("must be a domain-prefixed path (such as \"acme.io/foo\")");
            return;
        }
        String domain = name.text().substring(0, slash);
        NameRules.dnsSubdomain(domain).forEach(problem -> name.invalid(domain, problem));
        String path = name.text().substring(slash + 1);
        if (!PATH.matcher(path).matches()) {
            name.invalid(path, "Invalid path (regex used for validation is '" + PATH_FORM + "')");
        }
    }

    /// A domain with at least three segments.
    static void fullyQualified(ValidatedField name) {
        domain(name, 3, "three");
    }

    /// A domain with at least two segments.
    static void domainName(ValidatedField name) {
        domain(name, 2, "two");
    }

    private static void domain(ValidatedField name, int segments, String count) {
        List<String> problems = NameRules.dnsSubdomain(name.text());
        if (!name.isNonEmpty()) {
            name.required("");
        } else if (!problems.isEmpty()) {
            name.invalid(String.join(",", problems));
        } else if (name.text().split("\\.").length < segments) {
            name.invalid(
                    "should be a domain with at least " + count + " segments separated by dots");
        }
    }

    /// A search domain of a pod's resolver, which may end with a dot.
    static void searchDomain(ValidatedField search) {
        String domain = search.text().replaceFirst("\\.$", "");
        if (!search.text().equals(".")) {
            NameRules.searchDomain(domain).forEach(each -> search.invalid(domain, each));
        }
    }

    /// `VERSION` or `GROUP/VERSION`.
    static List<String> groupVersion(String text) {
        return text.indexOf('/') == text.lastIndexOf('/')
                ? List.of()
                : List.of("unexpected GroupVersion string: " + text);
    }
}
