package io.leme.launcher.machine;

import io.leme.client.LemeClient;
import io.leme.client.error.StoreException;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.Compare;
import io.leme.client.kv.KeyValue;
import io.leme.client.kv.Operation;
import io.leme.client.kv.Txn;
import io.leme.client.maintenance.Member;
import io.leme.common.lifecycle.Closer;
import io.leme.launcher.flag.MachineSettings;
import io.leme.launcher.machine.ClusterRecord.Machine;
import io.leme.launcher.machine.ClusterRecord.Offer;
import io.leme.launcher.machine.ClusterRecord.Report;
import io.leme.machinery.pki.ClusterKeys;
import io.leme.machinery.workqueue.PeriodicTask;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// This machine's part in its cluster: it keeps its entry in the [ClusterRecord] and its own files
/// current, and installs the keys that are published for it.
///
/// Threads: any.
final class LocalMachine implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LocalMachine.class);
    static final ByteSequence RECORD = ByteSequence.utf8("leme/cluster");
    private static final int MAX_CONFLICTS = 100;
    private static final Duration ROUND = Duration.ofSeconds(1);

    /// Rounds to wait before reporting new keys, because the servers have to reload them first.
    private static final int RELOAD_ROUNDS = 5;

    private final MachineContext context;
    private final MachineFiles files;
    private final MachineKey key;
    private final boolean behindNat;
    private final Closer closer = new Closer();
    private final LemeClient client;
    private final SharedState shared;
    private final KeyRotation rotation;
    private volatile ClusterKeys keys;
    private volatile Report report;
    private volatile ClusterRecord known = ClusterRecord.EMPTY;
    private int roundsToReload;
    private List<Member> savedMembers = List.of();

    /// Computes the next record. It may be called several times.
    interface Change {
        ClusterRecord apply(ClusterRecord record) throws IOException;
    }

    LocalMachine(MachineContext context) throws IOException {
        this.context = context;
        this.files = new MachineFiles(context.settings().data());
        this.behindNat = !PeerPorts.isLocal(context.peerUrl());
        this.keys = context.keys().shared();
        this.key = files.ensureKey();
        this.client = closer.add(context.store().get());
        this.shared = new SharedState(context, client, key.publicKey());
        this.rotation = new KeyRotation(context, this, client);
        this.report = new Report(context.gatewayUrl(), keys.generation(), shared.digests());
        closer.add(PeriodicTask.start("cluster", ROUND, this::round));
    }

    ClusterKeys keys() {
        return keys;
    }

    SharedState shared() {
        return shared;
    }

    KeyRotation rotation() {
        return rotation;
    }

    long storeBytes() {
        var maintenance = client.maintenance();
        return maintenance.status(maintenance.endpoints().getFirst()).size().totalBytes();
    }

    /// The record as it was read last, which needs no quorum.
    ClusterRecord known() {
        return known;
    }

    /// What needs attention, beyond what the record shows.
    List<MachinesReport.Finding> findings() {
        List<MachineFacts> facts = shared.facts();
        return SharedFindings.of(
                facts, facts.size() == known.machines().size(), shared.isRotating());
    }

    List<Member> members() {
        return client.maintenance().members(/* linearizable= */ true);
    }

    /// Adds a member unless there is one at this URL. The store gives it its vote.
    void addMember(String peerUrl) throws IOException {
        List<String> urls = new ArrayList<>(peerUrls());
        if (!urls.contains(peerUrl)) {
            urls.add(peerUrl);
            remember(urls);
            var _ = client.cluster().add(List.of(peerUrl), /* learner= */ false);
        }
    }

    void removeMember(Member member) {
        client.cluster().remove(member.id());
    }

    List<String> peerUrls() {
        return members().stream().flatMap(member -> member.peerUrls().stream()).toList();
    }

    ClusterRecord read() throws IOException {
        return update(record -> record);
    }

    /// Changes the record, after it has been cleared of removed members and got this machine's
    /// entry.
    ClusterRecord update(Change change) throws IOException {
        for (int attempt = 0; attempt < MAX_CONFLICTS; attempt++) {
            Optional<KeyValue> stored = client.kv().get(RECORD).first();
            ClusterRecord old = parse(stored);
            // After the record, so that every machine that had started by then is listed.
            ClusterRecord next = change.apply(withSelf(old, members()));
            if (next.equals(old) || swap(stored.map(KeyValue::modRevision).orElse(0L), next)) {
                known = next;
                return next;
            }
        }
        throw new IOException("other machines keep changing the cluster's record; try again");
    }

    /// The record as it is, without this machine's changes.
    static ClusterRecord stored(LemeClient client) throws IOException {
        return parse(client.kv().get(RECORD).first());
    }

    static ClusterRecord parse(Optional<KeyValue> stored) throws IOException {
        return stored.isEmpty()
                ? ClusterRecord.EMPTY
                : RecordJson.read(
                        stored.get().value().toUtf8(), ClusterRecord.class, RECORD.toUtf8());
    }

    static ClusterKeys install(MachineContext context, MachineKey key, Offer offer)
            throws IOException {
        var next = RecordJson.read(key.open(offer.sealed()), ClusterKeys.class, "an offer of keys");
        context.keys().replace(() -> new MachineFiles(context.settings().data()).install(next));
        LOG.info("Installed the cluster's {}", next);
        return next;
    }

    private boolean swap(long revision, ClusterRecord next) throws IOException {
        var put = Operation.put(RECORD, ByteSequence.utf8(RecordJson.write(next)));
        return client.kv()
                .txn(Txn.when(Compare.unchangedSince(RECORD, revision)).then(put))
                .succeeded();
    }

    /// The entry of a machine that is moving has the name of its member, but not its URL. It stays,
    /// because it may hold keys.
    private ClusterRecord withSelf(ClusterRecord record, List<Member> members) {
        List<String> names = members.stream().map(Member::name).toList();
        List<String> others =
                members.stream()
                        .flatMap(each -> each.peerUrls().stream())
                        .filter(url -> !url.equals(context.peerUrl()))
                        .toList();
        String name = context.settings().machine().name();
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

    private void round() throws IOException {
        roundsToReload = Math.max(0, roundsToReload - 1);
        long used = roundsToReload == 0 ? keys.generation() : report.keyGeneration();
        report = new Report(context.gatewayUrl(), used, shared.digests());
        try {
            Offer offer = offerIn(read());
            if (offer.generation() > keys.generation()) {
                keys = install(context, key, offer);
                roundsToReload = RELOAD_ROUNDS;
            }
            List<Member> members = members();
            remember(members.stream().flatMap(each -> each.peerUrls().stream()).toList());
            if (!members.equals(savedMembers)) {
                files.saveClientUrls(
                        members.stream().flatMap(each -> each.clientUrls().stream()).toList());
                savedMembers = members;
            }
            shared.round(keys, known);
        } catch (StoreException unavailable) {
            // The member and the gateway report an outage.
            LOG.debug("The cluster's record can't be read", unavailable);
        }
    }

    private synchronized void remember(List<String> memberUrls) throws IOException {
        MachineSettings machine = context.settings().machine();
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

    @Override
    public void close() {
        closer.close();
    }
}
