package io.leme.gateway.encryption;

import io.leme.gateway.storage.ValueTransformer;
import io.leme.gateway.telemetry.EncryptionMetrics;
import io.leme.machinery.meta.GroupResource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The providers of one resource: the first writes, and each reads the values with its prefix.
/// Thread-safe.
final class ProviderChain implements ValueTransformer {
    /// For resources that no rule names. Encrypted values are refused, and not taken for objects.
    static final ValueTransformer UNENCRYPTED =
            new ValueTransformer() {
                @Override
                public byte[] toStorage(String key, byte[] plain) {
                    return plain;
                }

                @Override
                public Plain fromStorage(String key, byte[] stored) throws IOException {
                    if (isEncrypted(stored)) {
                        throw new IOException("identity transformer tried to read encrypted data");
                    }
                    return new Plain(stored, false);
                }
            };

    private static final byte[] ENCRYPTED = Provider.ENCRYPTED.getBytes(StandardCharsets.UTF_8);
    private static final Pattern PREFIX = Pattern.compile("k8s:enc:\\w+:v\\d:[ -9;-~]+:");

    private final List<Link> links;
    private final EncryptionMetrics.OfPrefix unknown;

    @SuppressWarnings("ArrayRecordComponent") // Nobody compares links.
    private record Link(
            byte[] prefix, ValueTransformer transformer, EncryptionMetrics.OfPrefix metrics) {
        boolean reads(byte[] stored) {
            return prefix.length == 0 ? !isEncrypted(stored) : startsWith(stored, prefix);
        }

        byte[] write(String key, byte[] plain) {
            byte[] rest = transformer.toStorage(key, plain);
            if (prefix.length == 0) {
                return rest;
            }
            byte[] stored = Arrays.copyOf(prefix, prefix.length + rest.length);
            System.arraycopy(rest, 0, stored, prefix.length, rest.length);
            return stored;
        }

        Plain read(String key, byte[] stored) throws IOException {
            long start = metrics.nanoTime();
            boolean done = false;
            try {
                byte[] rest =
                        prefix.length == 0
                                ? stored
                                : Arrays.copyOfRange(stored, prefix.length, stored.length);
                Plain plain = transformer.fromStorage(key, rest);
                done = true;
                return plain;
            } finally {
                metrics.recordRead(done, metrics.nanoTime() - start);
            }
        }
    }

    ProviderChain(GroupResource resource, List<Provider> providers, EncryptionMetrics metrics) {
        links =
                providers.stream()
                        .map(each ->
                                new Link(
                                        each.prefix().getBytes(StandardCharsets.UTF_8),
                                        each.transformer(),
                                        metrics.ofPrefix(
                                                resource,
                                                each.prefix().isEmpty()
                                                        ? "identity"
                                                        : each.prefix())))
                        .toList();
        unknown = metrics.ofPrefix(resource, "unknown");
    }

    @Override
    public byte[] toStorage(String key, byte[] plain) {
        Link first = links.getFirst();
        long start = first.metrics().nanoTime();
        boolean done = false;
        try {
            byte[] stored = first.write(key, plain);
            done = true;
            return stored;
        } finally {
            first.metrics().recordWrite(done, first.metrics().nanoTime() - start);
        }
    }

    /// Several providers may have one prefix, so a failure does not end the search.
    @Override
    public Plain fromStorage(String key, byte[] stored) throws IOException {
        IOException failure = null;
        for (int i = 0; i < links.size(); i++) {
            Link link = links.get(i);
            if (link.reads(stored)) {
                try {
                    Plain plain = link.read(key, stored);
                    return i == 0 ? plain : new Plain(plain.value(), true);
                } catch (IOException e) {
                    failure = e;
                }
            }
        }
        if (failure != null) {
            throw failure;
        }
        unknown.recordRead(false, 0);
        throw new IOException("no matching prefix found: " + missing(stored));
    }

    /// Names the provider of a value, and nothing else of it.
    private static String missing(byte[] stored) {
        if (!isEncrypted(stored)) {
            return "the value is not encrypted, and the provider identity is not configured";
        }
        Matcher prefix =
                PREFIX.matcher(
                        new String(
                                stored,
                                0,
                                Math.min(stored.length, 256),
                                StandardCharsets.ISO_8859_1));
        return prefix.lookingAt()
                ? "no provider is configured for " + prefix.group()
                : "the value is encrypted in an unknown way";
    }

    static boolean isEncrypted(byte[] value) {
        return startsWith(value, ENCRYPTED);
    }

    static boolean startsWith(byte[] value, byte[] prefix) {
        return value.length >= prefix.length
                && Arrays.equals(value, 0, prefix.length, prefix, 0, prefix.length);
    }
}
