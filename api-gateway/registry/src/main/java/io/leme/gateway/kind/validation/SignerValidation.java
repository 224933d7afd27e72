package io.leme.gateway.kind.validation;

import io.leme.machinery.meta.format.NameRules;
import io.leme.machinery.meta.status.FieldError;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/// Validates what depends on the signer of a trust bundle or of a pod certificate, both in these
/// objects and in the volumes that ask for them.
public final class SignerValidation {
    public static final long MIN_LIFETIME_SECONDS = Duration.ofHours(1).toSeconds();

    private static final int MAX_ANNOTATION_BYTES = 256 * 1024;

    private SignerValidation() {}

    /// The longest life of a pod certificate, which is shorter for the signers of Kubernetes.
    public static long maxLifetimeSeconds(String signer) {
        String domain = signer.split("/", 2)[0];
        boolean ofKubernetes = domain.equals("kubernetes.io") || domain.endsWith(".kubernetes.io");
        return Duration.ofDays(ofKubernetes ? 1 : 91).toSeconds();
    }

    /// The name of a bundle begins with that of its signer, so nobody can take a name of another
    /// signer.
    ///
    /// @param signer empty for a bundle without one
    public static List<String> bundleName(String signer, String name) {
        if (signer.isEmpty()) {
            return name.contains(":")
                    ? List.of(
                            "ClusterTrustBundle without signer name must not have \":\""
                                    + " in its name")
                    : NameRules.dnsSubdomain(name);
        }
        String prefix = signer.replace('/', ':') + ":";
        return name.startsWith(prefix)
                ? NameRules.dnsSubdomain(name.substring(prefix.length()))
                : List.of(
                        "ClusterTrustBundle for signerName %s must be named with prefix %s"
                                .formatted(signer, prefix));
    }

    /// The annotations that a pod passes to its signer: each key has a domain.
    static void annotations(ValidatedField annotations) {
        long bytes = 0;
        for (ValidatedField entry : annotations.entries()) {
            bytes += (entry.name() + entry.text()).getBytes(StandardCharsets.UTF_8).length;
            String key = entry.name().toLowerCase(Locale.ROOT);
            List<String> problems = NameRules.qualifiedName(key);
            if (key.isEmpty()) {
                annotations.required("");
            } else if (problems.isEmpty() && !key.contains("/")) {
                annotations.invalid(key, "must be a domain-prefixed key (such as \"acme.io/foo\")");
            } else {
                problems.forEach(problem -> annotations.invalid(key, problem));
            }
        }
        if (bytes > MAX_ANNOTATION_BYTES) {
            annotations.errors().add(FieldError.tooLong(annotations.path(), MAX_ANNOTATION_BYTES));
        }
    }

    /// The name of a bundle in a projected volume, which does not name the signer separately.
    static void bundleReference(ValidatedField name) {
        String signer = name.text().substring(0, Math.max(0, name.text().lastIndexOf(':')));
        for (String problem : bundleName(signer.replace(':', '/'), name.text())) {
            name.invalid("not a valid clustertrustbundlename: " + problem);
        }
    }

    /// The `maxExpirationSeconds` of a pod certificate in a projected volume.
    static void projectedLifetime(ValidatedField seconds) {
        long most = maxLifetimeSeconds(seconds.sibling("signerName").text());
        if (seconds.number() < MIN_LIFETIME_SECONDS) {
            seconds.invalid("if provided, maxExpirationSeconds must be >= " + MIN_LIFETIME_SECONDS);
        } else if (seconds.number() > most) {
            seconds.invalid("if provided, maxExpirationSeconds must be <= " + most);
        }
    }
}
