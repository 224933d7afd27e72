package io.leme.launcher.machine;

import io.leme.launcher.machine.ClusterStore.Versioned;
import io.leme.machinery.pki.ClusterKeys;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/// The invitations and machines of a cluster, which the store keeps in one key.
///
/// @param invitations the expiry of each unused token in epoch milliseconds, by its digest
record ClusterRecord(Map<String, Long> invitations, List<Machine> machines) {
    static final String KEY = "leme/cluster";
    static final ClusterRecord EMPTY = new ClusterRecord(Map.of(), List.of());

    /// @param token digest of the token with which it is joining; empty once it has started
    /// @param offer the last keys that were published for it
    record Machine(
            String name,
            String peerUrl,
            String publicKey,
            String token,
            Report report,
            Offer offer) {
        boolean hasStarted() {
            return token.isEmpty();
        }

        Machine with(Offer next) {
            return new Machine(name, peerUrl, publicKey, token, report, next);
        }
    }

    /// What a running machine says about itself.
    ///
    /// @param keyGeneration of the keys that all its servers use
    /// @param settings a digest of each setting that all machines should share
    record Report(String gateway, long keyGeneration, Map<String, String> settings) {
        static final Report NONE = new Report("", -1, Map.of());
    }

    /// Keys that are sealed for one machine.
    record Offer(long generation, String sealed) {
        static final Offer NONE = new Offer(0, "");
    }

    static Versioned<ClusterRecord> in(ClusterStore store) throws IOException {
        return store.read(KEY, ClusterRecord.class, EMPTY);
    }

    /// The highest generation of keys among the machines, or `least` if that is higher.
    long newest(ToLongFunction<Machine> generation, long least) {
        return machines.stream().mapToLong(generation).reduce(least, Math::max);
    }

    /// Whether keys have been published that are newer than these.
    boolean hasNewerKeys(ClusterKeys keys) {
        return find(each -> each.offer().generation() > keys.generation()).isPresent();
    }

    List<String> names() {
        return machines.stream().map(Machine::name).toList();
    }

    Optional<Machine> find(Predicate<Machine> test) {
        return machines.stream().filter(test).findFirst();
    }

    ClusterRecord without(Predicate<Machine> test) {
        return new ClusterRecord(invitations, machines.stream().filter(test.negate()).toList());
    }

    ClusterRecord with(Machine added) {
        return new ClusterRecord(
                invitations,
                Stream.concat(machines.stream(), Stream.of(added))
                        .sorted(Comparator.comparing(Machine::name))
                        .toList());
    }

    ClusterRecord withInvitations(Consumer<Map<String, Long>> change) {
        Map<String, Long> next = new TreeMap<>(invitations);
        change.accept(next);
        return new ClusterRecord(next, machines);
    }
}
