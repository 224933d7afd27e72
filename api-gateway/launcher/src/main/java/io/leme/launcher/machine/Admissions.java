package io.leme.launcher.machine;

import io.leme.client.error.ErrorReason;
import io.leme.client.error.StoreException;
import io.leme.client.maintenance.Member;
import io.leme.launcher.machine.ClusterRecord.Machine;
import io.leme.launcher.machine.ClusterRecord.Offer;
import io.leme.launcher.machine.ClusterRecord.Report;
import io.leme.launcher.machine.JoinProtocol.Application;
import io.leme.launcher.machine.JoinProtocol.CheckResult;
import io.leme.launcher.machine.JoinProtocol.Sealed;
import io.leme.launcher.machine.JoinProtocol.Welcome;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.machinery.pki.PemFiles;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Invites, admits and removes machines. A join first turns its invitation into an entry of the
/// record, which reserves name and address, and then adds the member. The same machine may repeat
/// that until it has started.
record Admissions(MachineContext context, LocalMachine local) {
    private static final Logger LOG = LoggerFactory.getLogger(Admissions.class);
    private static final int MAX_INVITATIONS = 100;
    private static final int MAX_MACHINES = 15;

    JoinToken invite(Duration lifetime) throws IOException {
        var _ = context.machine().flags().readFiles(context.data());
        var token =
                JoinToken.create(
                        PemFiles.certificates(context.data().authority()).getFirst(),
                        context.random());
        long now = context.clock().millis();
        var _ =
                local.update(record ->
                        record.withInvitations(open -> {
                            open.values().removeIf(expiry -> expiry <= now);
                            if (open.size() >= MAX_INVITATIONS) {
                                throw conflict(open.size() + " invitations are unused");
                            }
                            open.put(token.digest(), now + lifetime.toMillis());
                        }));
        return token;
    }

    /// Refuses a token that neither invites nor belongs to an unfinished join.
    void authenticate(JoinToken token) throws IOException {
        ClusterRecord record = local.read();
        if (joiningWith(token, record).isEmpty()) {
            requireInvitation(token, record);
        }
    }

    CheckResult check(JoinToken token, Application applicant) throws IOException {
        var _ = admit(token, applicant, local.read());
        if (!PeerPorts.announces(applicant.peerUrl(), applicant.publicKey())) {
            throw conflict(
                    "the cluster can't reach this machine at "
                            + applicant.peerUrl()
                            + "; open that port, or give another --advertise-address");
        }
        return new CheckResult(peersOf(applicant).stream().filter(PeerPorts::isOpen).toList());
    }

    Sealed join(JoinToken token, Application applicant) throws IOException {
        var shared = BackupManifest.of(context.data(), local.keys(), context.machine().flags());
        ClusterRecord record = local.update(old -> admit(token, applicant, old));
        String name = joiningWith(token, record).orElseThrow().name();
        local.addMember(applicant.peerUrl());
        LOG.info("Member {} joins from {}", name, applicant.peerUrl());
        var welcome =
                new Welcome(
                        name,
                        peersOf(applicant),
                        local.keys(),
                        shared.flags(),
                        shared.files(),
                        shared.encryption());
        return new Sealed(MachineKey.seal(applicant.publicKey(), RecordJson.write(welcome)));
    }

    private List<String> peersOf(Application applicant) {
        return local.peerUrls().stream().filter(url -> !url.equals(applicant.peerUrl())).toList();
    }

    private ClusterRecord admit(JoinToken token, Application applicant, ClusterRecord record) {
        String url = applicant.peerUrl();
        String key = applicant.publicKey();
        // No further keys are published while a machine is joining, so it gets the current ones.
        if (record.hasNewerKeys(local.keys())) {
            throw ApiErrors.of(StatusReason.SERVICE_UNAVAILABLE, "new keys are being installed");
        }
        if (joiningWith(token, record)
                .filter(each -> each.publicKey().equals(key) && each.peerUrl().equals(url))
                .isPresent()) {
            return record;
        }
        requireInvitation(token, record);
        Optional<String> holder =
                record.find(each -> each.peerUrl().equals(url) || each.publicKey().equals(key))
                        .map(Machine::name)
                        .or(() -> at(url, context.store().members()).map(Admissions::id));
        if (holder.isPresent()) {
            throw conflict(
                    "member %s has this machine's address or key; %s"
                            .formatted(holder.get(), toReplace(holder.get())));
        }
        if (record.machines().size() >= MAX_MACHINES) {
            throw conflict("a cluster has at most " + MAX_MACHINES + " machines");
        }
        return record.withInvitations(open -> open.remove(token.digest()))
                .with(
                        new Machine(
                                freeName(applicant, record),
                                url,
                                key,
                                token.digest(),
                                Report.NONE,
                                Offer.NONE));
    }

    private static String freeName(Application applicant, ClusterRecord record) {
        List<String> taken = record.names();
        String name = applicant.name();
        if (applicant.exactName() && taken.contains(name)) {
            throw conflict(
                    "the name %s is taken; choose another --name, or %s"
                            .formatted(name, toReplace(name)));
        }
        for (int number = 2; taken.contains(name); number++) {
            name = applicant.name() + "-" + number;
        }
        return name;
    }

    private static String toReplace(String name) {
        return "to replace that member, first run 'leme member remove " + name + "'";
    }

    private static Optional<Machine> joiningWith(JoinToken token, ClusterRecord record) {
        return record.find(each -> each.token().equals(token.digest()));
    }

    private void requireInvitation(JoinToken token, ClusterRecord record) {
        Long expiry = record.invitations().get(token.digest());
        if (expiry == null) {
            throw unknownToken();
        }
        if (expiry <= context.clock().millis()) {
            throw refusedToken("has expired at " + Instant.ofEpochMilli(expiry));
        }
    }

    static ApiException unknownToken() {
        return refusedToken("is wrong, used or expired");
    }

    private static ApiException refusedToken(String why) {
        return ApiErrors.of(
                StatusReason.UNAUTHORIZED,
                "the token " + why + "; 'leme member invite' makes a new one");
    }

    /// @param name or the member's id in hex
    void remove(String name) throws IOException {
        ClusterRecord record = local.read();
        Optional<String> url = record.find(each -> each.name().equals(name)).map(Machine::peerUrl);
        List<Member> members = context.store().members();
        Predicate<Member> named = each -> each.name().equals(name) || id(each).equals(name);
        Optional<Member> member =
                url.isPresent()
                        ? at(url.get(), members)
                        : members.stream().filter(named).findFirst();
        if (member.isEmpty() && url.isEmpty()) {
            throw conflict(
                    "%s is not a member, or has been removed; the members are %s"
                            .formatted(name, String.join(", ", record.names())));
        }
        if (member.isPresent() && members.size() == 1) {
            throw conflict(name + " is the only member");
        }
        member.ifPresent(each -> remove(each, name));
        LOG.info("Member {} is removed", name);
        List<String> urls = member.map(Member::peerUrls).orElse(url.stream().toList());
        // A machine that has removed itself can't write. The others drop its entry.
        if (!urls.contains(context.peerUrl())) {
            var _ = local.update(old -> old.without(each -> urls.contains(each.peerUrl())));
        }
    }

    private static Optional<Member> at(String url, List<Member> members) {
        return members.stream().filter(each -> each.peerUrls().contains(url)).findFirst();
    }

    private static String id(Member member) {
        return Long.toHexString(member.id());
    }

    private void remove(Member member, String name) {
        try {
            context.store().client().cluster().remove(member.id());
        } catch (StoreException e) {
            if (e.is(ErrorReason.UNHEALTHY_CLUSTER) || e.text().contains("not enough started")) {
                throw conflict(
                        "the cluster would lose its quorum without "
                                + name
                                + "; first start or remove the members that are down");
            }
            throw e;
        }
    }

    static ApiException conflict(String message) {
        return ApiErrors.of(StatusReason.CONFLICT, message);
    }
}
