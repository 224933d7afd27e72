package io.leme.launcher.machine;

import io.leme.client.kv.KeyValue;
import io.leme.gateway.encryption.EncryptionConfig;
import io.leme.gateway.encryption.EncryptionConfig.Entry;
import io.leme.gateway.encryption.GeneratedKeyFile;
import io.leme.gateway.encryption.LoadedKeys;
import io.leme.gateway.encryption.RetiredKeys;
import io.leme.gateway.storage.ValueTransformer;
import io.leme.launcher.machine.SharedEncryption.Step;
import io.leme.machinery.clock.WaitLimit;
import io.leme.machinery.meta.GroupResource;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Replaces the generated key of secrets, or makes the first: all machines read with the new key,
/// then write with it, then the secrets are rewritten and the old keys dropped.
///
/// A step waits only for the machines that run. The others get the keys before they serve
/// ([ClusterCatchUp]), and the store refuses what they might still write ([RetiredKeys]).
///
/// Threads: any.
final class KeyRotation {
    private static final Logger LOG = LoggerFactory.getLogger(KeyRotation.class);
    private static final GroupResource SECRETS = new GroupResource("", "secrets");
    private static final Duration MAX_TURN = Duration.ofSeconds(3);

    private static final int MAX_NAMED_SECRETS = 20;

    private final MachineContext context;
    private final LocalMachine local;
    private final ClusterStore store;

    /// The ID of the published keys under which the secrets are being rewritten.
    private String rewriting = "";

    /// The store key of the last secret that the rewrite has reached.
    private String position = "";

    private long rewritten;

    /// The first of the secrets that the rewrite could not read.
    private final List<String> unreadable = new ArrayList<>();

    /// @param begin whether a rotation is to begin if none is under way
    record Request(boolean begin) {}

    /// @param waitingFor the running machines that have not loaded the keys of this step
    record Progress(Step step, List<String> waitingFor, long rewritten) {}

    KeyRotation(MachineContext context, LocalMachine local) {
        this.context = context;
        this.local = local;
        this.store = context.store();
    }

    /// Takes the next step, if that is possible now.
    Progress advance(Request request) throws IOException {
        if (context.settings().simulationApi()) {
            throw Admissions.conflict("the saved states of a simulated cluster need their key");
        }
        synchronized (local) {
            local.beginChange();
            EncryptionConfig config = local.encryption().configured();
            List<Entry> providers = providers(config, local.facts());
            SharedEncryption.Installed now = local.encryption().installed();
            LoadedKeys keys = LoadedKeys.of(config);
            List<String> behind =
                    local.facts().stream()
                            .filter(each ->
                                    !each.encryption().keys().equals(keys) && each.isRunning())
                            .map(MachineFacts::name)
                            .toList();
            if (now.step() == Step.DONE && request.begin() && !behind.isEmpty()) {
                throw Admissions.conflict(
                        String.join(", ", behind)
                                + " and this machine have different keys in pki/encryption.yaml;"
                                + " copy the newest to all");
            }
            if (behind.isEmpty() && (now.step() != Step.DONE || request.begin())) {
                step(now, providers);
                local.follow(local.read());
                return new Progress(
                        now.step() == Step.DONE ? Step.NEW_KEY_READS : now.step(),
                        behind,
                        rewritten);
            }
            return new Progress(now.step(), behind, rewritten);
        }
    }

    private static List<Entry> providers(EncryptionConfig config, List<MachineFacts> machines) {
        if (machines.stream().anyMatch(KeyRotation::hasOwnKeys)) {
            throw Admissions.conflict(
                    "the keys of --encryption-provider-config are yours; change them with 'leme"
                            + " settings set'");
        }
        if (config.rules().isEmpty()) {
            return new ArrayList<>(List.of(new Entry.Unencrypted()));
        }
        EncryptionConfig.Rule rule = config.rules().getFirst();
        if (config.rules().size() > 1
                || !rule.resources().equals(List.of(SECRETS))
                || rule.providers().stream().anyMatch(Entry.Kms.class::isInstance)) {
            throw Admissions.conflict(
                    "pki/encryption.yaml has more than keys for secrets; rotate them by hand");
        }
        return new ArrayList<>(rule.providers());
    }

    /// Whether a machine uses `--encryption-provider-config`, or will after its next start. That
    /// start would lose a generated key.
    private static boolean hasOwnKeys(MachineFacts machine) {
        return !machine.encryption().generated()
                || machine.settings().pending().contains("--encryption-provider-config");
    }

    private void step(SharedEncryption.Installed now, List<Entry> providers) throws IOException {
        switch (now.step()) {
            case DONE -> {
                String name = "key-%08x".formatted(context.random().nextInt());
                providers.add(GeneratedKeyFile.newKey(name, context.random()));
                publish(providers, Step.NEW_KEY_READS);
            }
            case NEW_KEY_READS -> {
                providers.addFirst(requireKey(providers.removeLast()));
                publish(providers, Step.NEW_KEY_WRITES);
            }
            case NEW_KEY_WRITES -> {
                var _ = requireKey(providers.getFirst());
                List<Entry> old = providers.subList(1, providers.size());
                if (!rewriting.equals(now.id())) {
                    retire(old);
                    rewriting = now.id();
                    position = "";
                    rewritten = 0;
                    unreadable.clear();
                }
                if (rewriteSome()) {
                    requireAllRead();
                    old.removeIf(Entry.Key.class::isInstance);
                    publish(providers, Step.DONE);
                }
            }
        }
    }

    /// A secret that no key reads now may need an old one once it is mended.
    private void requireAllRead() {
        if (!unreadable.isEmpty()) {
            rewriting = "";
            throw Admissions.conflict(
                    "the old keys are kept, because no key reads the secrets "
                            + String.join(", ", unreadable)
                            + (unreadable.size() == MAX_NAMED_SECRETS ? " (the log has all)" : "")
                            + "; add their key to pki/encryption.yaml or delete them, and repeat"
                            + " this command");
        }
    }

    private static Entry requireKey(Entry provider) {
        if (!(provider instanceof Entry.Key)) {
            throw Admissions.conflict(
                    "pki/encryption.yaml was edited during the rotation; undo that");
        }
        return provider;
    }

    /// Publishes the keys of a step. If another machine has published first, the next call
    /// continues from that machine's step.
    private void publish(List<Entry> providers, Step step) throws IOException {
        var content = new SharedEncryption.Content(GeneratedKeyFile.text(providers), step);
        var _ = local.encryption().publish(content, local.keys());
    }

    private void retire(List<Entry> providers) {
        for (Entry provider : providers) {
            if (provider instanceof Entry.Key key) {
                store.put(RetiredKeys.marker(key), key.name());
            }
        }
    }

    private String secrets() {
        return context.settings().gateway().store().prefix() + "/secrets";
    }

    /// Works on the store, so that no webhook or policy can keep a secret under its old key.
    ///
    /// @return whether the last secret is reached
    private boolean rewriteSome() {
        ValueTransformer keys = context.encryption().get().orElseThrow().transformer(SECRETS);
        var turn = new WaitLimit(MAX_TURN);
        while (turn.left().isPositive()) {
            List<KeyValue> page = store.page(secrets() + "/", position);
            if (page.isEmpty()) {
                return true;
            }
            page.forEach(each -> rewrite(each, keys));
            position = page.getLast().key().toUtf8();
        }
        return false;
    }

    /// Skips a secret that has changed since it was read, because that write used the new key.
    private void rewrite(KeyValue secret, ValueTransformer keys) {
        String key = secret.key().toUtf8();
        ValueTransformer.Plain plain;
        try {
            plain = keys.fromStorage(key, secret.value().array());
        } catch (IOException failure) {
            LOG.warn("{} stays as it is, because no key reads it: {}", key, failure.getMessage());
            if (unreadable.size() < MAX_NAMED_SECRETS) {
                unreadable.add(key.substring(secrets().length() + 1));
            }
            return;
        }
        if (plain.stale() && store.replace(secret, keys.toStorage(key, plain.value()))) {
            rewritten++;
        }
    }
}
