package io.leme.gateway.encryption;

import io.leme.common.lifecycle.Closer;
import io.leme.gateway.storage.ValueTransformer;
import io.leme.gateway.telemetry.EncryptionMetrics;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.WriteGuard;
import io.leme.machinery.workqueue.PeriodicTask;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Encryption by a configuration that may be replaced while values are read and written.
///
/// Threads: any; one reloads at a time.
public final class ConfiguredEncryption implements Encryption {
    private static final Duration RELOAD_INTERVAL = Duration.ofSeconds(10);
    private static final Logger LOG = LoggerFactory.getLogger(ConfiguredEncryption.class);

    private final Supplier<EncryptionConfig> source;
    private final EncryptionMetrics metrics;
    private final SecureRandom random = new SecureRandom();
    private final Closer closer = new Closer();
    private final boolean checked;
    private final RetiredKeys retired = new RetiredKeys();
    private volatile ActiveProviders active;
    private volatile Runnable listener = () -> {};

    /// Stays open until the next reload, so that the reads and writes that use it can end.
    private Optional<ActiveProviders> replaced = Optional.empty();

    private String lastError = "";

    /// Reads the configuration, and asks each plugin once.
    ///
    /// @param source reads the file, or throws an exception whose message is for the operator
    /// @param reloads whether the file is read again every few seconds
    /// @throws IOException if a plugin can't be reached on this system
    public ConfiguredEncryption(
            Supplier<EncryptionConfig> source, boolean reloads, EncryptionMetrics metrics)
            throws IOException {
        this.source = source;
        this.metrics = metrics;
        active = new ActiveProviders(source.get(), random, metrics, this::announceKeys);
        checked = reloads || active.hasPlugins();
        retired.remember(active.config());
        if (!active.config().equals(EncryptionConfig.NONE)) {
            metrics.showConfig(active.config().hash());
        }
        closer.add("the providers of encryption", this::closeProviders);
        if (reloads) {
            closer.add(PeriodicTask.start("encryption-reload", RELOAD_INTERVAL, this::reload));
        }
    }

    @Override
    public ValueTransformer transformer(GroupResource resource) {
        return new ValueTransformer() {
            @Override
            public byte[] toStorage(String key, byte[] plain) {
                return active.transformer(resource).toStorage(key, plain);
            }

            @Override
            public Plain fromStorage(String key, byte[] stored) throws IOException {
                return active.transformer(resource).fromStorage(key, stored);
            }
        };
    }

    @Override
    public EncryptionConfig configuration() {
        return active.config();
    }

    @Override
    public List<WriteGuard> guardsOf(byte[] stored) {
        return retired.guardsOf(stored);
    }

    @Override
    public boolean hasHealthCheck() {
        return checked;
    }

    @Override
    public Optional<String> fault() {
        return active.fault();
    }

    /// Applies a changed file, if it is valid and its plugins are healthy. Another one is logged
    /// once, but tried each time.
    @Override
    public synchronized void reload() {
        replaced.ifPresent(ActiveProviders::close);
        replaced = Optional.empty();
        try {
            EncryptionConfig config = source.get();
            if (config.hash().isEmpty() && !active.config().hash().isEmpty()) {
                throw new IOException("its file is missing");
            }
            if (!config.hash().equals(active.config().hash()) && !closer.isClosed()) {
                apply(config);
            }
            lastError = "";
        } catch (IOException | RuntimeException wrong) {
            metrics.recordReload(false);
            if (!lastError.equals(wrong.getMessage())) {
                lastError = String.valueOf(wrong.getMessage());
                LOG.warn("Keeping the previous encryption configuration: {}", lastError);
            }
        }
    }

    private void apply(EncryptionConfig config) throws IOException {
        var next = new ActiveProviders(config, random, metrics, this::announceKeys);
        Optional<String> fault = next.fault();
        if (fault.isPresent()) {
            next.close();
            throw new IOException("health check for new transformers failed: " + fault.get());
        }
        retired.remember(config);
        replaced = Optional.of(active);
        active = next;
        metrics.recordReload(true);
        metrics.showConfig(config.hash());
        LOG.info("Reloaded the encryption configuration, {}", config.hash());
        announceKeys();
    }

    @Override
    public void onNewKeys(Runnable listener) {
        this.listener = listener;
    }

    private void announceKeys() {
        listener.run();
    }

    private synchronized void closeProviders() {
        replaced.ifPresent(ActiveProviders::close);
        active.close();
    }

    @Override
    public void close() {
        closer.close();
    }
}
