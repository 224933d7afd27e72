package io.leme.gateway.encryption;

import io.leme.gateway.encryption.kms.KmsEndpoint;
import io.leme.gateway.encryption.kms.KmsTransformer;
import io.leme.gateway.storage.ValueTransformer;
import io.leme.gateway.telemetry.EncryptionMetrics;
import io.leme.machinery.meta.GroupResource;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// The providers of one configuration, with their connections to plugins. Thread-safe.
final class ActiveProviders implements AutoCloseable {
    /// Allocations and the addresses of API servers, which kube-apiserver never encrypts.
    private static final Set<GroupResource> WITHOUT_API =
            Set.of(
                    new GroupResource("", "rangeallocations"),
                    new GroupResource("", "apiserveripinfo"));

    private final EncryptionConfig config;
    private final EncryptionMetrics metrics;
    private final Map<GroupResource, List<Provider>> byPattern = new HashMap<>();
    private final List<KmsTransformer> plugins = new ArrayList<>();

    /// One for each resource that is served.
    private final Map<GroupResource, ValueTransformer> chains = new ConcurrentHashMap<>();

    /// @throws IOException if a plugin can't be reached on this system
    ActiveProviders(
            EncryptionConfig config,
            SecureRandom random,
            EncryptionMetrics metrics,
            Runnable onNewKeys)
            throws IOException {
        this.config = config;
        this.metrics = metrics;
        try {
            for (EncryptionConfig.Rule rule : config.rules()) {
                for (EncryptionConfig.Entry entry : rule.providers()) {
                    Provider provider = open(entry, random, onNewKeys);
                    rule.resources()
                            .forEach(each ->
                                    byPattern
                                            .computeIfAbsent(each, _ -> new ArrayList<>())
                                            .add(provider));
                }
            }
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private Provider open(EncryptionConfig.Entry entry, SecureRandom random, Runnable onNewKeys)
            throws IOException {
        return switch (entry) {
            case EncryptionConfig.Entry.Unencrypted _ -> Provider.IDENTITY;
            case EncryptionConfig.Entry.Key key -> Provider.of(key, random);
            case EncryptionConfig.Entry.Kms(KmsEndpoint endpoint) -> {
                plugins.add(
                        new KmsTransformer(
                                endpoint, random, metrics::nanoTime, metrics, onNewKeys));
                yield Provider.of(endpoint, plugins.getLast());
            }
        };
    }

    EncryptionConfig config() {
        return config;
    }

    boolean hasPlugins() {
        return !plugins.isEmpty();
    }

    ValueTransformer transformer(GroupResource resource) {
        ValueTransformer known = chains.get(resource);
        return known == null ? chains.computeIfAbsent(resource, this::chain) : known;
    }

    /// The most specific pattern counts. A valid configuration has it before the others.
    private ValueTransformer chain(GroupResource resource) {
        return Stream.of(
                        resource,
                        new GroupResource(resource.group(), EncryptionConfig.ANY),
                        new GroupResource(EncryptionConfig.ANY, EncryptionConfig.ANY))
                .filter(pattern ->
                        byPattern.containsKey(pattern) && !WITHOUT_API.contains(resource))
                .findFirst()
                .map(byPattern::get)
                .<ValueTransformer>map(providers -> new ProviderChain(resource, providers, metrics))
                .orElse(ProviderChain.UNENCRYPTED);
    }

    /// The errors of the plugins; empty if all are healthy.
    Optional<String> fault() {
        List<String> faults = new ArrayList<>();
        for (int i = 0; i < plugins.size(); i++) {
            String name = "kms-provider-" + i + ": ";
            plugins.get(i).fault().ifPresent(fault -> faults.add(name + fault));
        }
        return faults.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", faults));
    }

    @Override
    public void close() {
        plugins.forEach(KmsTransformer::close);
    }
}
