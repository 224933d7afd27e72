package io.leme.launcher.machine;

import io.leme.client.error.StoreException;
import io.leme.client.maintenance.Member;
import io.leme.gateway.encryption.Encryption;
import io.leme.gateway.encryption.LoadedKeys;
import io.leme.launcher.flag.MachineSettings;
import io.leme.launcher.machine.ClusterRecord.Machine;
import io.leme.launcher.machine.ClusterRecord.Offer;
import io.leme.launcher.machine.ClusterRecord.Report;
import io.leme.launcher.machine.SharedEncryption.Step;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.pki.ClusterKeys;
import io.leme.machinery.workqueue.PeriodicTask;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// This machine's part in its cluster. It keeps its entry in the [ClusterRecord], its
/// [MachineFacts] and its own files current, and installs the keys and settings that are published.
///
/// Threads: any. Changes of settings and encryption keys hold the monitor, so that no round comes
/// between a read and its write.
final class LocalMachine implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LocalMachine.class);
    private static final Duration ROUND = Duration.ofSeconds(1);

    /// Mends what no input shows, such as a file of the data directory that was deleted.
    private static final int RESYNC_ROUNDS = 60;

    /// Rounds to wait before reporting new keys, because the servers have to reload them first.
    private static final int RELOAD_ROUNDS = 5;

    private final MachineContext context;
    private final MachineFiles files;
    private final MachineKey key;
    private final boolean behindNat;
    private final Object remembering = new Object();
    private final ClusterStore store;
    private final PeriodicTask rounds;
    private final SharedSettings settings;
    private final SharedEncryption encryption;
    private final KeyRotation rotation;
    private volatile ClusterKeys keys;
    private volatile Report report;
    private volatile ClusterRecord known = ClusterRecord.EMPTY;
    private volatile List<MachineFacts> facts = List.of();
    private volatile Optional<String> fault = Optional.empty();
    private volatile boolean rotating;
    private boolean helped;
    private int roundsToReload;
    private List<Member> savedMembers = List.of();

    LocalMachine(MachineContext context, SharedSettings settings) throws IOException {
        this.context = context;
        this.files = context.files();
        this.behindNat = !PeerPorts.isLocal(context.peerUrl());
        this.keys = context.keys().shared();
        this.key = files.ensureKey();
        this.store = context.store();
        this.settings = settings;
        this.encryption = new SharedEncryption(context);
        this.rotation = new KeyRotation(context, this);
        this.report = new Report(context.gatewayUrl(), keys.generation(), digests());
        var task = store.watch().whenDue(RESYNC_ROUNDS, this::inputs, this::round);
        this.rounds = ClusterStore.repeat("cluster", ROUND, task);
    }

    ClusterKeys keys() {
        return keys;
    }

    SharedSettings settings() {
        return settings;
    }

    SharedEncryption encryption() {
        return encryption;
    }

    /// The facts that the last round has read. Returning them needs no quorum.
    List<MachineFacts> facts() {
        return facts;
    }

    /// Why this machine is not ready.
    Optional<String> fault() {
        return fault;
    }

    boolean isRotating() {
        return rotating;
    }

    KeyRotation rotation() {
        return rotation;
    }

    /// The record as it was read last, which needs no quorum.
    ClusterRecord known() {
        return known;
    }

    /// Adds a member unless there is one at this URL. The store gives it its vote.
    void addMember(String peerUrl) throws IOException {
        List<String> urls = new ArrayList<>(peerUrls());
        if (!urls.contains(peerUrl)) {
            urls.add(peerUrl);
            remember(urls);
            var _ = store.client().cluster().add(List.of(peerUrl), /* learner= */ false);
        }
    }

    List<String> peerUrls() {
        return peerUrls(store.members());
    }

    private static List<String> peerUrls(List<Member> members) {
        return members.stream().flatMap(member -> member.peerUrls().stream()).toList();
    }

    ClusterRecord read() throws IOException {
        return update(record -> record);
    }

    /// Changes the record, after it has been cleared of removed members and got this machine's
    /// entry.
    ClusterRecord update(ClusterStore.Change<ClusterRecord> change) throws IOException {
        // Reads the members after the record, so that every machine that had started by then is
        // listed.
        ClusterRecord next =
                store.update(
                        ClusterRecord.KEY,
                        () -> ClusterRecord.in(store),
                        old -> change.apply(withSelf(old, store.members())));
        known = next;
        return next;
    }

    static ClusterKeys install(MachineContext context, MachineKey key, Offer offer)
            throws IOException {
        var next = RecordJson.read(key.open(offer.sealed()), ClusterKeys.class, "an offer of keys");
        context.keys().replace(() -> context.files().install(next));
        LOG.info("Installed the cluster's {}", next);
        return next;
    }

    /// The entry of a machine that is moving has the name of its member, but not its URL. It stays,
    /// because it may hold keys.
    private ClusterRecord withSelf(ClusterRecord record, List<Member> members) {
        List<String> names = members.stream().map(Member::name).toList();
        List<String> others =
                peerUrls(members).stream().filter(url -> !url.equals(context.peerUrl())).toList();
        String name = context.machine().name();
        return record.without(each ->
                        each.hasStarted()
                                && !others.contains(each.peerUrl())
                                && !names.contains(each.name()))
                .without(each -> isSelf(each) || each.name().equals(name))
                .with(
                        new Machine(
                                name,
                                context.peerUrl(),
                                key.publicKey(),
                                "",
                                report,
                                offerIn(record)));
    }

    private boolean isSelf(Machine machine) {
        return machine.publicKey().equals(key.publicKey());
    }

    private Offer offerIn(ClusterRecord record) {
        return record.find(this::isSelf).map(Machine::offer).orElse(Offer.NONE);
    }

    /// What a round depends on beside the cluster's keys. Reading it needs no quorum.
    private synchronized List<?> inputs() throws IOException {
        return List.of(
                store.client().maintenance().members(/* linearizable= */ false),
                digests(),
                settings.lastOnDisk(),
                context.encryption().get().map(each -> each.configuration().hash()));
    }

    private boolean round() throws IOException {
        roundsToReload = Math.max(0, roundsToReload - 1);
        long used = roundsToReload == 0 ? keys.generation() : report.keyGeneration();
        report = new Report(context.gatewayUrl(), used, digests());
        Offer offer = offerIn(read());
        if (offer.generation() > keys.generation()) {
            keys = install(context, key, offer);
            roundsToReload = RELOAD_ROUNDS;
        }
        List<Member> members = store.members();
        remember(peerUrls(members));
        if (!members.equals(savedMembers)) {
            files.saveClientUrls(
                    members.stream().flatMap(each -> each.clientUrls().stream()).toList());
            savedMembers = members;
        }
        follow(known);
        return report.keyGeneration() == keys.generation() && isSettled();
    }

    /// Refused settings are tried again. While machines differ in their keys, it matters which of
    /// them run, and no key of the store shows that.
    private synchronized boolean isSettled() {
        return !settings.isRefused()
                && facts.stream().noneMatch(each -> each.encryption().waits())
                && facts.stream().map(each -> each.encryption().keys()).distinct().count() <= 1;
    }

    /// The digests that machines compare, under the names of release 0.5.
    private synchronized Map<String, String> digests() throws IOException {
        Map<String, String> digests = new TreeMap<>(settings.loaded());
        if (context.settings().encryption().generated()) {
            String hash =
                    context.encryption()
                            .get()
                            .map(Encryption::configuration)
                            .orElseGet(encryption::configured)
                            .hash();
            if (!hash.isEmpty()) {
                digests.put("pki/encryption.yaml", hash.replace("sha256:", ""));
            }
        }
        return digests;
    }

    /// Installs what is published, and reports the facts of this machine.
    synchronized void follow(ClusterRecord record) throws IOException {
        settings.follow(keys);
        encryption.follow(keys);
        rotating = encryption.installed().step() != Step.DONE;
        Optional<Encryption> gateway = context.encryption().get();
        if (gateway.isEmpty()) {
            return;
        }
        if (context.settings().encryption().generated()) {
            gateway.get().reload();
        }
        String name = context.machine().name();
        LoadedKeys loaded = LoadedKeys.of(gateway.get().configuration());
        List<MachineFacts> all = MachineFacts.readAll(store);
        fault = SharedEncryption.fault(name, loaded, all);
        var own =
                new MachineFacts(
                        name,
                        key.publicKey(),
                        context.gatewayUrl(),
                        settings.facts(),
                        new MachineFacts.Encryption(
                                loaded,
                                SharedEncryption.changeOf(name, loaded, all),
                                context.settings().encryption().generated(),
                                fault.orElse(""),
                                false));
        if (!all.contains(own)) {
            own.writeTo(store);
            all = MachineFacts.readAll(store);
        }
        for (MachineFacts each : all) {
            if (!record.names().contains(each.name())) {
                each.deleteFrom(store);
            }
        }
        facts = all.stream().filter(each -> record.find(each::isOf).isPresent()).toList();
        helpWaiting(own);
    }

    /// Publishes hand-edited keys once all running machines have them, so that a machine that was
    /// off gets them too.
    private void helpWaiting(MachineFacts own) throws IOException {
        boolean needed =
                facts.stream()
                        .anyMatch(
                                each -> each.encryption().waits() && each.encryption().generated());
        if (needed
                && !helped
                && !rotating
                && own.encryption().generated()
                && !own.encryption().keys().fingerprints().isEmpty()
                && LoadedKeys.of(encryption.configured()).equals(own.encryption().keys())
                && facts.stream()
                        .allMatch(each ->
                                each.encryption().keys().equals(own.encryption().keys())
                                        || !each.isRunning())) {
            String text = Files.readString(context.data().encryption());
            var _ = encryption.publish(new SharedEncryption.Content(text, Step.DONE), keys);
            helped = true;
        }
        helped &= needed;
    }

    void report() {
        try {
            follow(read());
        } catch (IOException | StoreException | ApiException e) {
            LOG.debug("The report is left to the rounds", e);
        }
    }

    /// Catches up, and refuses a change that some machine would never get.
    void beginChange() throws IOException {
        ClusterRecord record = read();
        follow(record);
        for (ClusterRecord.Machine machine : record.machines()) {
            if (facts.stream().noneMatch(each -> each.isOf(machine))) {
                throw Admissions.conflict(
                        machine.name()
                                + " has an earlier release, or has not started yet; upgrade, start"
                                + " or remove it");
            }
        }
        if (keys.phase() == ClusterKeys.Phase.OLD_KEYS_SIGN) {
            throw Admissions.conflict(
                    "the CA is being replaced; first run 'leme ca replace' again");
        }
    }

    /// Has a lock of its own, because a change of settings holds the monitor for long.
    private void remember(List<String> memberUrls) throws IOException {
        synchronized (remembering) {
            MachineSettings machine = context.machine();
            List<String> peers =
                    memberUrls.stream().filter(url -> !url.equals(context.peerUrl())).toList();
            Optional<MachineFiles.Saved> old = files.saved();
            if (context.whySingle().isPresent()
                    || (old.isEmpty() && peers.isEmpty() && !machine.forced())) {
                return;
            }
            String token = old.map(MachineFiles.Saved::token).orElse("");
            var next =
                    new MachineFiles.Saved(
                            machine.name(),
                            context.peerUrl(),
                            behindNat,
                            token,
                            peers,
                            // A start that leaves the workers alone must not forget their flags.
                            old.filter(_ -> context.settings().pausesWorkers())
                                    .map(MachineFiles.Saved::flags)
                                    .orElse(context.start().toRemember()));
            if (!old.equals(Optional.of(next))) {
                files.save(next);
            }
        }
    }

    @Override
    public void close() {
        rounds.close();
    }
}
