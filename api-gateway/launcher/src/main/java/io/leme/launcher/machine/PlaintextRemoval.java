package io.leme.launcher.machine;

import static io.leme.client.kv.ByteSequence.utf8;

import io.leme.client.LemeClient;
import io.leme.client.error.ErrorReason;
import io.leme.client.error.StoreException;
import io.leme.client.history.Change;
import io.leme.client.history.ChangesPage;
import io.leme.client.history.ChangesQuery;
import io.leme.client.history.Position;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.KeyValue;
import io.leme.gateway.encryption.Encryption;
import io.leme.gateway.encryption.EncryptionConfig;
import io.leme.gateway.encryption.LoadedKeys;
import io.leme.gateway.storage.ValueTransformer;
import io.leme.launcher.machine.MachinesReport.Finding;
import io.leme.launcher.machine.MachinesReport.Kind;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.workqueue.PeriodicTask;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Removes what was stored in clear before its resource became encrypted: rewrites the objects,
/// compacts the history up to the last version in clear, and defragments, because a snapshot
/// consists of a member's files. Each machine does all steps, and defragments its own members.
///
/// Threads: any.
final class PlaintextRemoval implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PlaintextRemoval.class);
    static final String FILE = "encrypted.json";

    /// Tells the machines that come later that their files hold compacted plaintext.
    private static final String FOUND = "leme/cluster/plaintext-found";

    private static final int MAX_ROUNDS_BETWEEN_ATTEMPTS = 256;

    private final RoundBackoff attempts = new RoundBackoff(MAX_ROUNDS_BETWEEN_ATTEMPTS);
    private final MachineContext context;
    private final ClusterStore store;
    private final Supplier<Map<String, GroupResource>> resources;
    private final PeriodicTask rounds;
    private Optional<LoadedKeys> checked = Optional.empty();
    private volatile boolean removing;

    /// This machine has no plaintext of what these keys encrypt. A restore changes the ID.
    record Done(long clusterId, LoadedKeys keys) {}

    /// @param resources by the prefixes of their keys; none until the gateway is ready
    PlaintextRemoval(MachineContext context, Supplier<Map<String, GroupResource>> resources) {
        this.context = context;
        this.store = context.store();
        this.resources = resources;
        this.rounds = ClusterStore.repeat("plaintext", Duration.ofSeconds(1), () -> run(false));
    }

    private Optional<LoadedKeys> loaded() {
        return context.encryption().get().map(each -> LoadedKeys.of(each.configuration()));
    }

    List<Finding> findings() {
        List<Finding> found = new ArrayList<>();
        if (removing) {
            found.add(
                    new Finding(
                            Kind.ENCRYPTION_KEYS,
                            "The store still has objects from before encryption in clear.",
                            "Wait until they are removed. That needs the provider identity, all"
                                    + " members of this machine, and room to defragment."));
        }
        if (loaded().filter(keys -> keys.encrypts(EncryptionConfig.KEYS)).isPresent()) {
            found.add(
                    new Finding(
                            Kind.ENCRYPTION_KEYS,
                            "--encryption-provider-config has '*.*', but keys are stored in clear.",
                            "Mend it: " + EncryptionConfig.EXEMPT_KEYS + "."));
        }
        return found;
    }

    /// @param again whether to search although nothing has changed since the last time
    synchronized void run(boolean again) throws IOException {
        Optional<LoadedKeys> loaded = loaded();
        // A copy of a backup is there for its history.
        if (loaded.isEmpty()
                || (loaded.equals(checked) && !again)
                || !context.isWritable()
                || Files.exists(context.data().backupMarker())) {
            return;
        }
        LoadedKeys keys = loaded.get();
        Map<String, GroupResource> prefixes = resources.get();
        if (prefixes.isEmpty() || othersWriteInClear(keys)) {
            return;
        }
        LemeClient client = store.client();
        var member = client.maintenance().status(client.maintenance().endpoints().getFirst());
        var now = new Done(member.identity().clusterId(), keys);
        Optional<Done> before = context.files().read(FILE, Done.class);
        boolean isNew =
                before.filter(each ->
                                each.clusterId == now.clusterId && each.keys.encryptsAllOf(keys))
                        .isEmpty();
        if ((isNew || again) && !keys.fingerprints().isEmpty()) {
            // An attempt reads all objects, and may rewrite all files.
            if (!again && !attempts.isDue()) {
                return;
            }
            remove(keys, prefixes);
            if (removing
                    || (isNew && (before.isPresent() || store.text(FOUND, false).isPresent()))) {
                client.maintenance().endpoints().forEach(client.cluster()::defragment);
            }
        }
        if (!before.equals(Optional.of(now))) {
            context.files().write(FILE, now);
        }
        attempts.reset();
        removing = false;
        checked = loaded;
    }

    private boolean othersWriteInClear(LoadedKeys keys) throws IOException {
        return MachineFacts.readAll(store).stream()
                .filter(each -> !each.name().equals(context.machine().name()))
                .anyMatch(
                        each -> !each.encryption().keys().encryptsAllOf(keys) && each.isRunning());
    }

    private void remove(LoadedKeys keys, Map<String, GroupResource> prefixes) throws IOException {
        Encryption encryption = context.encryption().get().orElseThrow();
        long last = 0;
        for (Map.Entry<String, GroupResource> each : prefixes.entrySet()) {
            if (keys.encrypts(each.getValue())) {
                rewrite(each.getKey(), encryption.transformer(each.getValue()));
                last = Math.max(last, lastReplacement(each.getKey()));
            }
        }
        if (last == 0) {
            return;
        }
        removing = true;
        LOG.info("Dropping the history up to revision {}, because it has objects in clear", last);
        store.put(FOUND, "");
        try {
            var _ = store.client().kv().compact(last, /* physical= */ false);
        } catch (StoreException failure) {
            if (!failure.is(ErrorReason.COMPACTED)) {
                throw failure;
            }
        }
    }

    private void rewrite(String prefix, ValueTransformer transformer) throws IOException {
        List<KeyValue> page = store.page(prefix, "");
        while (!page.isEmpty()) {
            for (KeyValue object : page) {
                if (isInClear(object)) {
                    rewrite(object, transformer);
                }
            }
            page = store.page(prefix, page.getLast().key().toUtf8());
        }
    }

    /// Without the provider `identity` a value in clear is not trusted, so the removal fails.
    private void rewrite(KeyValue object, ValueTransformer transformer) throws IOException {
        removing = true;
        String key = object.key().toUtf8();
        try {
            byte[] plain = transformer.fromStorage(key, object.value().array()).value();
            var _ = store.replace(object, transformer.toStorage(key, plain));
        } catch (IOException refused) {
            throw new IOException(key + " stays in clear: " + refused.getMessage(), refused);
        }
    }

    /// The last revision that has replaced or deleted a value in clear; 0 if none is retained.
    private long lastReplacement(String prefix) {
        var query = ChangesQuery.of(KeyRange.prefix(utf8(prefix))).newestFirst().withPrevious();
        Position next = null;
        do {
            ChangesPage page = store.client().history().changes(query.startingAt(next));
            for (Change change : page.changes()) {
                KeyValue previous = change.event().previous();
                if (previous != null && isInClear(previous)) {
                    return change.position().revision();
                }
            }
            next = page.next();
        } while (next != null);
        return 0;
    }

    private static boolean isInClear(KeyValue object) {
        return !EncryptionConfig.isEncrypted(object.value().array());
    }

    @Override
    public void close() {
        rounds.close();
    }
}
