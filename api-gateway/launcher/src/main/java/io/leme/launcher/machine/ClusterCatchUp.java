package io.leme.launcher.machine;

import io.leme.client.error.StoreException;
import io.leme.gateway.encryption.LoadedKeys;
import io.leme.gateway.server.StartupException;
import io.leme.launcher.flag.UpSettings;
import io.leme.launcher.machine.ClusterRecord.Machine;
import io.leme.machinery.pki.ClusterKeys;
import io.leme.machinery.workqueue.ExponentialBackoff;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gets what the cluster has changed while this machine was off, after its store has caught up and
/// before its gateway starts.
///
/// @param newKeys whether this start has created the CA, so that it can't be a retired one
/// @param progress is told why it waits
public record ClusterCatchUp(MachineContext context, boolean newKeys, Consumer<String> progress) {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterCatchUp.class);
    private static final ExponentialBackoff PAUSES =
            new ExponentialBackoff(Duration.ofSeconds(1), Duration.ofSeconds(8));
    private static final String ACCEPT = "--accept-older-keys";

    /// What `leme up` has to do next.
    public enum Outcome {
        SERVE,
        START_AGAIN
    }

    /// Catches up. Without the right encryption keys, a machine with peers waits and does not exit,
    /// because the peers need its vote.
    ///
    /// @throws StartupException if the keys are older than the data
    public Outcome run() throws IOException, InterruptedException {
        UpSettings settings = context.settings();
        // The record in a copied store describes the original cluster.
        if (settings.inMemory()
                || settings.follows()
                || Files.exists(settings.data().backupMarker())) {
            return Outcome.SERVE;
        }
        context.files().dropStaged(settings.machine().flags());
        for (int attempts = 1; ; attempts++) {
            try {
                Optional<Outcome> outcome = attempt(context.store());
                if (outcome.isPresent()) {
                    return outcome.get();
                }
            } catch (StoreException unavailable) {
                progress.accept("reading the cluster's settings: " + unavailable.text());
            }
            Thread.sleep(PAUSES.after(attempts));
        }
    }

    private Optional<Outcome> attempt(ClusterStore store) throws IOException {
        ClusterRecord record = ClusterRecord.in(store).value();
        if (record.machines().isEmpty()) {
            return Optional.of(Outcome.SERVE);
        }
        var files = context.files();
        ClusterKeys keys = currentKeys(record, files);
        var settings = new SharedSettings(context);
        Optional<MachineFiles.Installed> before = files.settings();
        settings.follow(keys);
        MachineFacts.Settings loaded = settings.facts();
        if (!before.equals(files.settings())
                && !loaded.pending().isEmpty()
                && !context.machine().localSettings()) {
            return Optional.of(Outcome.START_AGAIN);
        }
        var encryption = new SharedEncryption(context);
        encryption.follow(keys);
        String name = context.machine().name();
        List<MachineFacts> all = MachineFacts.readAll(store);
        LoadedKeys own = LoadedKeys.of(encryption.configured());
        Optional<String> objection = SharedEncryption.objection(name, own, all);
        if (objection.isEmpty() || context.machine().acceptsOlderKeys()) {
            // The rounds of this machine then replace the entries of a cluster that was restored.
            var _ = files.ensureKey();
            return Optional.of(Outcome.SERVE);
        }
        String problem =
                ("This machine does not serve, because %s. Put the newest keys into %s. With %s it"
                                + " serves, but Secrets may be unreadable")
                        .formatted(
                                objection.get(),
                                context.settings().encryption().file().orElseThrow(),
                                ACCEPT);
        if (store.members().size() == 1) {
            throw new StartupException(problem);
        }
        MachineFacts waiting = waiting(loaded, own, objection.get(), all);
        if (!all.contains(waiting) && context.isWritable()) {
            LOG.error(problem);
            waiting.writeTo(store);
        }
        progress.accept("waiting for encryption keys, because " + objection.get());
        return Optional.empty();
    }

    /// The facts of this machine while it waits. They name the keys with which it has served last,
    /// because the refused keys must not count as the newest.
    private MachineFacts waiting(
            MachineFacts.Settings loaded, LoadedKeys own, String objection, List<MachineFacts> all)
            throws IOException {
        String name = context.machine().name();
        Optional<MachineFacts.Encryption> last =
                all.stream()
                        .filter(each -> each.name().equals(name))
                        .map(MachineFacts::encryption)
                        .findFirst();
        return new MachineFacts(
                name,
                context.files().ensureKey().publicKey(),
                context.gatewayUrl(),
                loaded,
                new MachineFacts.Encryption(
                        last.map(MachineFacts.Encryption::keys).orElse(own),
                        last.map(MachineFacts.Encryption::change).orElse(0L),
                        context.settings().encryption().generated(),
                        objection,
                        true));
    }

    private ClusterKeys currentKeys(ClusterRecord record, MachineFiles files) throws IOException {
        ClusterKeys keys = context.keys().shared();
        Optional<MachineKey> key = files.key();
        Optional<Machine> self =
                key.flatMap(own -> record.find(each -> each.publicKey().equals(own.publicKey())));
        if (self.isPresent() && self.get().offer().generation() > keys.generation()) {
            keys = LocalMachine.install(context, key.orElseThrow(), self.get().offer());
        }
        long newest = record.newest(each -> each.report().keyGeneration(), 0);
        if (newest > keys.generation() && !newKeys && !context.machine().acceptsOlderKeys()) {
            throw new StartupException(
                    """
                    the data was last served with newer keys (generation %d) than those in %s \
                    (generation %d), so credentials that 'leme ca finish' has ended would work \
                    again. Put the newest copy of that folder there. If it is lost, start once \
                    with %s, and run 'leme ca replace'\
                    """
                            .formatted(newest, context.data().keys(), keys.generation(), ACCEPT));
        }
        return keys;
    }
}
