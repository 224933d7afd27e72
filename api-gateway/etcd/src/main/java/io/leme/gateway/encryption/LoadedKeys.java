package io.leme.gateway.encryption;

import io.leme.machinery.meta.GroupResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/// What a configuration writes and reads, without its keys. Machines exchange it as JSON.
///
/// @param fingerprints of the providers, the writing one first, by patterns of the form
///   `GROUP/RESOURCE`
public record LoadedKeys(Map<String, List<String>> fingerprints) {
    private static final List<String> UNENCRYPTED =
            List.of(new EncryptionConfig.Entry.Unencrypted().fingerprint());

    public static LoadedKeys of(EncryptionConfig config) {
        Map<String, List<String>> fingerprints = new TreeMap<>();
        for (EncryptionConfig.Rule rule : config.rules()) {
            for (GroupResource each : rule.resources()) {
                List<String> all =
                        fingerprints.computeIfAbsent(
                                each.group() + "/" + each.resource(), _ -> new ArrayList<>());
                rule.providers().forEach(provider -> all.add(provider.fingerprint()));
            }
        }
        return new LoadedKeys(fingerprints);
    }

    /// Whether these keys read all that `writer` writes.
    public boolean reads(LoadedKeys writer) {
        return Stream.concat(fingerprints.keySet().stream(), writer.fingerprints.keySet().stream())
                .allMatch(each -> providers(each).contains(writer.providers(each).getFirst()));
    }

    /// Whether new values of a resource are encrypted.
    public boolean encrypts(GroupResource resource) {
        return encrypts(resource.group() + "/" + resource.resource());
    }

    /// Whether new values of all that `other` encrypts are encrypted with these keys too.
    public boolean encryptsAllOf(LoadedKeys other) {
        return Stream.concat(fingerprints.keySet().stream(), other.fingerprints.keySet().stream())
                .allMatch(each -> encrypts(each) || !other.encrypts(each));
    }

    private boolean encrypts(String pattern) {
        return !providers(pattern).getFirst().equals(UNENCRYPTED.getFirst());
    }

    /// The most specific pattern counts, as in [ActiveProviders].
    private List<String> providers(String pattern) {
        return Stream.of(pattern, pattern.replaceFirst("/.*", "/*"), "*/*")
                .map(fingerprints::get)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(UNENCRYPTED);
    }
}
