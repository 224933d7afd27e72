package io.leme.testbed.fault;

import io.leme.testbed.cluster.FaultyCluster;
import io.leme.testbed.cluster.FaultyMember;
import io.leme.testbed.cluster.Link;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// Cuts and delays the links between members. Clients go on reaching all members, so that one that
/// is cut off can give wrong answers.
record NetworkFaults(FaultyCluster cluster, Victims victims) {
    /// A round trip stays below half of the election timeout, because Raft needs that to be live.
    private static final int ELECTION_TIMEOUT_IN_LONGEST_DELAYS = 5;

    Optional<Fault> isolate(RandomGenerator random) {
        List<FaultyMember> order = shuffled(random);
        return separate(order.subList(0, 1), order.subList(1, order.size()));
    }

    /// The largest minority is separated from the rest.
    Optional<Fault> partition(RandomGenerator random) {
        List<FaultyMember> order = shuffled(random);
        int minority = order.size() / 2;
        return separate(order.subList(0, minority), order.subList(minority, order.size()));
    }

    /// One member is separated from some, and the rest reach both sides.
    Optional<Fault> cutPartially(RandomGenerator random) {
        List<FaultyMember> order = shuffled(random);
        int end = random.nextInt(2, Math.max(3, order.size()));
        return separate(order.subList(0, 1), order.subList(1, end));
    }

    /// One member is not heard by some or all of the others, or does not hear them.
    Optional<Fault> cutOneSide(RandomGenerator random) {
        List<FaultyMember> order = shuffled(random);
        List<FaultyMember> one = order.subList(0, 1);
        List<FaultyMember> others = order.subList(1, random.nextInt(2, order.size() + 1));
        return random.nextBoolean()
                ? cut(one + " to " + others, links(one, others))
                : cut(others + " to " + one, links(others, one));
    }

    /// A firewall drops the connections to one member's peer port, or those that it opens. Unlike
    /// under a cut, requests and responses still pass on the other connections.
    Optional<Fault> blockPort(RandomGenerator random) throws IOException, InterruptedException {
        boolean inbound = random.nextBoolean();
        return victims.affectOne(
                random,
                member -> {
                    List<Link> firewalls =
                            inbound ? cluster.inbound(member) : cluster.outbound(member);
                    firewalls.forEach(Link::cut);
                    return () -> firewalls.forEach(Link::heal);
                });
    }

    /// Each link of one member gets a delay of its own.
    Optional<Fault> delay(RandomGenerator random) {
        List<FaultyMember> order = shuffled(random);
        List<Link> links = bothWays(order.subList(0, 1), order.subList(1, order.size()));
        long longest =
                cluster.settings().electionTimeout().toMillis()
                        / ELECTION_TIMEOUT_IN_LONGEST_DELAYS;
        links.forEach(link -> link.setDelay(Duration.ofMillis(random.nextLong(longest))));
        return Optional.of(
                Fault.of(
                        order.getFirst(),
                        () -> links.forEach(link -> link.setDelay(Duration.ZERO))));
    }

    /// All connections to one member are closed, at the beginning and at the end.
    Optional<Fault> resetConnections(RandomGenerator random) {
        FaultyMember member = shuffled(random).getFirst();
        member.peerProxy().closeConnections();
        return Optional.of(Fault.of(member, member.peerProxy()::closeConnections));
    }

    /// All members, the victim first.
    private List<FaultyMember> shuffled(RandomGenerator random) {
        var order = new ArrayList<>(cluster.members());
        Collections.shuffle(order, random);
        FaultyMember victim = victims.choose(order, random).orElseThrow();
        order.sort(Comparator.comparing(member -> !member.equals(victim)));
        return order;
    }

    private Optional<Fault> separate(List<FaultyMember> some, List<FaultyMember> others) {
        return cut(some + " from " + others, bothWays(some, others));
    }

    static Optional<Fault> cut(String target, List<Link> links) {
        links.forEach(Link::cut);
        return Optional.of(Fault.of(target, () -> links.forEach(Link::heal)));
    }

    private List<Link> bothWays(List<FaultyMember> some, List<FaultyMember> others) {
        return Stream.concat(links(some, others).stream(), links(others, some).stream()).toList();
    }

    private List<Link> links(List<FaultyMember> senders, List<FaultyMember> receivers) {
        return senders.stream()
                .flatMap(from -> receivers.stream().map(to -> cluster.link(from, to)))
                .toList();
    }
}
