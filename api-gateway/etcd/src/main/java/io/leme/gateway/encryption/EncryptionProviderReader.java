package io.leme.gateway.encryption;

import io.leme.common.syntax.GoDuration;
import io.leme.gateway.configfile.ConfigField;
import io.leme.gateway.encryption.EncryptionConfig.Entry;
import io.leme.gateway.encryption.kms.KmsEndpoint;
import io.leme.machinery.codec.syntax.GoBase64;
import java.net.URI;
import java.net.URISyntaxException;
import java.text.ParseException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Reads the providers of one EncryptionConfiguration. No error shows a key.
final class EncryptionProviderReader {
    private static final String REDACTED = "REDACTED";
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(3);

    private final Set<String> kmsNames = new HashSet<>();

    private record Provider(
            ConfigField aesgcm,
            ConfigField aescbc,
            ConfigField secretbox,
            ConfigField identity,
            ConfigField kms) {}

    private record KeyList(ConfigField keys) {}

    private record NamedKey(ConfigField name, ConfigField secret) {}

    private record NoFields() {}

    private record Plugin(
            ConfigField apiVersion,
            ConfigField name,
            ConfigField endpoint,
            ConfigField timeout,
            ConfigField cachesize) {}

    /// An entry for each key; none if the provider is wrong.
    List<Entry> read(ConfigField provider) {
        var choice = provider.as(Provider.class);
        long given =
                Stream.of(
                                choice.aesgcm,
                                choice.aescbc,
                                choice.secretbox,
                                choice.identity,
                                choice.kms)
                        .filter(ConfigField::isPresent)
                        .count();
        if (given != 1) {
            provider.invalidWithoutValue(
                    given == 0
                            ? "provider does not contain any of the expected providers:"
                                    + " KMS, AESGCM, AESCBC, Secretbox, Identity"
                            : "more than one provider specified in a single element,"
                                    + " should split into different list elements");
            return List.of();
        }
        for (KeyAlgorithm algorithm : KeyAlgorithm.values()) {
            if (provider.at(algorithm.field()).isPresent()) {
                return keys(provider.at(algorithm.field()), algorithm);
            }
        }
        if (choice.kms.isPresent()) {
            return List.of(kms(choice.kms.as(Plugin.class)));
        }
        choice.identity.as(NoFields.class);
        return List.of(new Entry.Unencrypted());
    }

    private static List<Entry> keys(ConfigField provider, KeyAlgorithm algorithm) {
        ConfigField list = provider.as(KeyList.class).keys;
        List<Entry> keys = new ArrayList<>();
        for (NamedKey key : list.notEmpty("at least one keys is required").asList(NamedKey.class)) {
            if (!key.name.hasText()) {
                key.name.required("name is a mandatory field for a key");
            }
            keys.add(
                    new Entry.Key(
                            algorithm, key.name.text(), secret(key.secret, algorithm.keySizes())));
        }
        return keys;
    }

    private static byte[] secret(ConfigField field, List<Integer> sizes) {
        if (!field.hasText()) {
            field.required("secret is a mandatory field for a key");
            return new byte[0];
        }
        try {
            byte[] secret = Base64.getDecoder().decode(GoBase64.canonical(field.text()));
            if (!sizes.contains(secret.length)) {
                field.invalid(
                        REDACTED,
                        "secret is not of the expected length, got %d, expected one of %s"
                                .formatted(secret.length, sizes.toString().replace(",", "")));
            }
            return secret;
        } catch (ParseException _) {
            field.invalid(REDACTED, "secrets must be base64 encoded");
            return new byte[0];
        }
    }

    private Entry kms(Plugin kms) {
        ConfigField version = kms.apiVersion;
        if (version.text().isEmpty() || version.text().equals("v1")) {
            version.invalid(
                    "KMSv1 is deprecated and not supported. Migrate the data to a"
                            + " provider with apiVersion v2, by kube-apiserver");
        } else if (!version.text().equals("v2")) {
            version.invalid("unsupported apiVersion for KMS provider, only v2 is supported");
        } else if (kms.cachesize.isPresent()) {
            kms.cachesize.invalid("cachesize is not supported in v2");
        }
        return new Entry.Kms(
                new KmsEndpoint(name(kms.name), socket(kms.endpoint), timeout(kms.timeout)));
    }

    private String name(ConfigField field) {
        String name = field.text();
        if (name.isEmpty()) {
            field.required("name is a mandatory field for a provider");
        } else if (name.contains(":")) {
            field.invalid("invalid KMS provider name " + name + ", must not contain ':'");
        } else if (!kmsNames.add(name)) {
            field.invalid("duplicate KMS provider name " + name + ", names must be unique");
        }
        return name;
    }

    private static Duration timeout(ConfigField field) {
        if (!field.isPresent()) {
            return DEFAULT_TIMEOUT;
        }
        Optional<Duration> timeout = GoDuration.parse(field.text()).filter(Duration::isPositive);
        if (timeout.isEmpty()) {
            field.invalid("timeout should be a positive value");
        }
        return timeout.orElse(DEFAULT_TIMEOUT);
    }

    private static String socket(ConfigField field) {
        if (!field.hasText()) {
            field.invalid("endpoint is a mandatory field for a kms");
            return "";
        }
        try {
            var uri = new URI(field.text());
            String scheme = Objects.requireNonNullElse(uri.getScheme(), "");
            String path = Objects.requireNonNullElse(uri.getPath(), "");
            if (!scheme.equalsIgnoreCase("unix")) {
                field.invalid(
                        "unsupported scheme \""
                                + scheme
                                + "\" for KMS provider, only unix is supported");
            } else if (path.isEmpty()) {
                field.invalid("invalid endpoint for kms provider, error: must be unix:///PATH");
            }
            return path.startsWith("/@") ? path.substring(1) : path;
        } catch (URISyntaxException e) {
            field.invalid("invalid endpoint for kms provider, error: " + e.getReason());
            return "";
        }
    }
}
