package io.leme.gateway.server.access;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.common.syntax.GoDuration;
import io.leme.gateway.encryption.EncryptionConfig.Entry;
import io.leme.gateway.encryption.KeyAlgorithm;
import io.leme.gateway.encryption.kms.KmsEndpoint;
import io.leme.machinery.codec.syntax.GoBase64;
import io.leme.machinery.meta.status.FieldError;
import java.net.URI;
import java.net.URISyntaxException;
import java.text.ParseException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads the providers of one EncryptionConfiguration. No error shows a key.
final class EncryptionProviderReader {
    private static final String IDENTITY = "identity";
    private static final String KMS = "kms";
    private static final String REDACTED = "REDACTED";
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(3);
    private static final List<String> PROVIDERS =
            Stream.concat(
                            Stream.of(KeyAlgorithm.values()).map(KeyAlgorithm::field),
                            Stream.of(IDENTITY, KMS))
                    .toList();

    /// Shorter than any key in base64.
    private static final Pattern FIELD_NAME = Pattern.compile("[A-Za-z_-]{1,16}");

    private final Set<String> kmsNames = new HashSet<>();

    /// Like [ConfigField#only]. A key becomes part of a field's name if the space after `secret:`
    /// is missing, so only plausible names are shown.
    static void only(ConfigField object, String... names) {
        for (Map.Entry<String, JsonNode> field : object.object().value().properties()) {
            String name = field.getKey();
            if (!List.of(names).contains(name)) {
                object.at(FIELD_NAME.matcher(name).matches() ? name : REDACTED)
                        .forbidden("unknown field");
            }
        }
    }

    /// An entry for each key; none if the provider is wrong.
    List<Entry> read(ConfigField provider) {
        only(provider, PROVIDERS.toArray(String[]::new));
        long given = PROVIDERS.stream().filter(name -> provider.at(name).isPresent()).count();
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
        if (provider.at(KMS).isPresent()) {
            return List.of(kms(provider.at(KMS)));
        }
        only(provider.at(IDENTITY));
        return List.of(new Entry.Unencrypted());
    }

    private static List<Entry> keys(ConfigField provider, KeyAlgorithm algorithm) {
        only(provider, "keys");
        List<Entry> keys = new ArrayList<>();
        for (ConfigField key : provider.at("keys").elements()) {
            only(key, "name", "secret");
            if (!key.at("name").hasText()) {
                key.at("name").required("name is a mandatory field for a key");
            }
            keys.add(
                    new Entry.Key(
                            algorithm,
                            key.at("name").text(),
                            secret(key.at("secret"), algorithm.keySizes())));
        }
        if (keys.isEmpty()) {
            provider.at("keys").required("at least one keys is required");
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
                redacted(
                        field,
                        "secret is not of the expected length, got %d, expected one of %s"
                                .formatted(secret.length, sizes.toString().replace(",", "")));
            }
            return secret;
        } catch (ParseException _) {
            redacted(field, "secrets must be base64 encoded");
            return new byte[0];
        }
    }

    private static void redacted(ConfigField field, String why) {
        field.source().add(FieldError.invalid(field.path(), REDACTED, why));
    }

    private Entry kms(ConfigField kms) {
        only(kms, "apiVersion", "name", "endpoint", "timeout", "cachesize");
        ConfigField version = kms.at("apiVersion");
        if (version.text().isEmpty() || version.text().equals("v1")) {
            version.invalid(
                    "KMSv1 is deprecated and not supported. Migrate the data to a"
                            + " provider with apiVersion v2, by kube-apiserver");
        } else if (!version.text().equals("v2")) {
            version.invalid("unsupported apiVersion for KMS provider, only v2 is supported");
        } else if (kms.at("cachesize").isPresent()) {
            kms.at("cachesize").invalid("cachesize is not supported in v2");
        }
        return new Entry.Kms(
                new KmsEndpoint(
                        name(kms.at("name")),
                        socket(kms.at("endpoint")),
                        timeout(kms.at("timeout"))));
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
