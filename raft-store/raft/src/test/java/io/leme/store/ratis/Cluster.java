package io.leme.store.ratis;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.leme.common.file.DurableFiles;
import io.leme.fixtures.Eventually;
import io.leme.fixtures.LoadAdjustedClock;
import io.leme.fixtures.Promised;
import io.leme.store.base.ManualTicker;
import io.leme.store.base.Ticker;
import io.leme.store.consensus.EntryLog.Outcome;
import io.leme.store.consensus.Membership.Peer;
import io.leme.store.ratis.config.RatisSettings;
import io.leme.store.ratis.config.RatisSettings.Address;
import io.leme.store.ratis.config.RatisSettings.Member;
import io.leme.store.ratis.config.RatisSettings.PeerListeners;
import io.leme.store.ratis.config.RatisSettings.PeerTls;
import io.leme.store.ratis.config.RatisSettings.Retention;
import io.leme.store.ratis.config.RatisSettings.Timing;
import io.leme.store.ratis.fixture.LinesState;
import io.leme.store.ratis.fixture.Relay;
import io.leme.testbed.cluster.ServerPorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.Campaign;
import org.apache.ratis.server.protocol.TermIndex;

/// Members 1 to n in this process, each with its own directory. Between every two of them is a
/// [Relay] per direction, so that a test can cut any of them off.
///
/// The clock of their election timeouts stands still, so a busy machine deposes no leader. It runs
/// only in [#passTimeUntil], and while [#leader] finds none.
public final class Cluster implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Duration POLL = Duration.ofMillis(5);
    private static final long ID = 0xc1057e4L;

    private final Path root;
    private final Retention retention;
    private final Map<Integer, Retention> retentions = new ConcurrentHashMap<>();
    private final Map<Integer, Integer> maxEntryBytes = new ConcurrentHashMap<>();
    private final Optional<PeerTls> tls;
    private final int founders;
    private final int[] ports;
    private final Map<String, Relay> relays = new ConcurrentHashMap<>();
    private final Map<Integer, Node> nodes = new ConcurrentSkipListMap<>();
    private final Set<Integer> isolated = ConcurrentHashMap.newKeySet();
    private final ManualTicker electionTicker = new ManualTicker();
    private long id = ID;
    private Timing timing = new Timing(100, 1_000);

    private Cluster(Path root, int founders, int size, Retention retention, Optional<PeerTls> tls) {
        this.root = root;
        this.founders = founders;
        this.retention = retention;
        this.tls = tls;
        ports = ServerPorts.next(size + 1).stream().mapToInt(Integer::intValue).toArray();
    }

    public static Cluster start(Path root, int size) {
        return start(root, size, Retention.DEFAULT, Optional.empty());
    }

    public static Cluster start(Path root, int size, Retention retention, Optional<PeerTls> tls) {
        return startAll(new Cluster(root, size, size, retention, tls));
    }

    /// For clusters that run at the same time, because Ratis registers a member by its ids.
    static Cluster startWithId(Path root, int size, long id) {
        Cluster cluster = unstarted(root, size);
        cluster.id = id;
        return startAll(cluster);
    }

    static Cluster startWithTiming(Path root, int size, Timing timing) {
        Cluster cluster = unstarted(root, size);
        cluster.timing = timing;
        return startAll(cluster);
    }

    /// Members 1 to `founders` are a cluster; the others run and wait to be taken in.
    public static Cluster startWithNewcomers(Path root, int founders, int size) {
        return startAll(new Cluster(root, founders, size, Retention.DEFAULT, Optional.empty()));
    }

    /// All members are founders, and none runs yet.
    static Cluster unstarted(Path root, int size) {
        return unstarted(root, size, size);
    }

    static Cluster unstarted(Path root, int founders, int size) {
        return new Cluster(root, founders, size, Retention.DEFAULT, Optional.empty());
    }

    /// Member 1 is the first leader.
    private static Cluster startAll(Cluster cluster) {
        cluster.members().forEach(cluster::start);
        Campaign.begin(cluster.node(1).division());
        eventually("all founders follow one leader", cluster::foundersKnowALeader);
        return cluster;
    }

    private boolean foundersKnowALeader() {
        return members().stream()
                .limit(founders)
                .allMatch(member -> node(member).division().getInfo().getLeaderId() != null);
    }

    /// A member that runs: its log, its state, and why it would have ended its process.
    public record Node(int member, RatisNode log, LinesState state, List<String> halts) {
        public CompletableFuture<Outcome> submit(String line) {
            return log.entryLog().submit(line.getBytes(UTF_8));
        }

        public boolean leads() {
            return log.leadership().isLeader();
        }

        /// Ratis' part of the member.
        public RaftServer.Division division() {
            return log.division();
        }

        private void close() {
            try {
                log.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /// For tests in other packages that open their own nodes.
    public static RaftServer.Division divisionOf(RatisNode node) {
        return node.division();
    }

    public List<Integer> members() {
        return IntStream.range(1, ports.length).boxed().toList();
    }

    public Node node(int member) {
        return nodes.get(member);
    }

    public int port(int member) {
        return ports[member];
    }

    public Path directory(int member) {
        return root.resolve("member" + member).resolve("raft");
    }

    public RatisSettings settings(int member) {
        List<Member> seen = new ArrayList<>();
        boolean joining = member > founders;
        for (int other : joining ? members() : members().subList(0, founders)) {
            int port = other == member ? ports[other] : relay(member, other).port();
            seen.add(new Member(other, new Address("127.0.0.1", port)));
        }
        return new RatisSettings(
                directory(member),
                member,
                id,
                seen,
                new PeerListeners(
                        List.of(new Address("127.0.0.1", ports[member])), false, Set.of()),
                timing,
                tls,
                joining,
                true,
                maxEntryBytes.getOrDefault(member, RatisSettings.USUAL_ENTRY_BYTES));
    }

    /// A member as `from` is to know it, with or without a vote.
    public Peer peer(int from, int member, boolean learner) {
        int port = from == member ? ports[member] : relay(from, member).port();
        return new Peer(member, "127.0.0.1", port, learner);
    }

    /// What this member keeps of its log from its next start on.
    public void retain(int member, Retention kept) {
        retentions.put(member, kept);
    }

    /// The largest entry that this member submits from its next start on.
    void limitEntries(int member, int bytes) {
        maxEntryBytes.put(member, bytes);
    }

    /// Deletes the log and the state of a member that is stopped.
    void wipe(int member) throws IOException {
        DurableFiles.remove(directory(member).getParent());
    }

    /// A member without data is told that it is new.
    public void start(int member) {
        startUnchecked(member);
        node(member).log().voter().neverRan();
    }

    /// A member without data does not know whether it has run before.
    void startUnchecked(int member) {
        List<String> halts = new CopyOnWriteArrayList<>();
        Path home = directory(member).getParent();
        if (!home.toFile().isDirectory() && !home.toFile().mkdirs()) {
            throw new IllegalStateException("cannot make " + home);
        }
        LinesState state = new LinesState(home.resolve("lines"));
        try {
            RatisNode log =
                    RatisNode.open(
                            settings(member),
                            state,
                            (reason, cause) -> halts.add(reason + ": " + cause),
                            retentions.getOrDefault(member, retention),
                            Ticker.SYSTEM,
                            electionTicker);
            nodes.put(member, new Node(member, log, state, halts));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public void stop(int member) {
        if (isolated.contains(member)) {
            Campaign.resign(node(member).division());
        }
        nodes.remove(member).close();
    }

    /// Commits an entry, isolates `member` once it has that entry, and returns its position.
    TermIndex isolateWhenCaughtUp(int member) {
        Node leader = leader();
        get(leader.submit("before"));
        var leadership = leader.log().leadership();
        TermIndex last = TermIndex.valueOf(leadership.term(), leadership.committedIndex());
        eventually(
                "it has all entries",
                () -> node(member).log().leadership().committedIndex() >= last.getIndex());
        isolate(member);
        return last;
    }

    /// No packet leaves or reaches this member.
    public void isolate(int member) {
        isolated.add(member);
        others(member)
                .forEach(other -> {
                    relay(member, other).cut();
                    relay(other, member).cut();
                });
    }

    /// Packets pass again. The members have to find out that their old connections are dead.
    public void heal(int member) {
        isolated.remove(member);
        others(member)
                .forEach(other -> {
                    relay(member, other).heal();
                    relay(other, member).heal();
                });
    }

    /// As [#heal], and the old connections are reset, so that the members connect again at once.
    public void reconnect(int member) {
        heal(member);
        for (int other : others(member)) {
            relay(member, other).reset();
            relay(other, member).reset();
        }
    }

    /// The leader of the members that run and are not isolated.
    public Node leader() {
        return leaderAmong(
                nodes.keySet().stream().filter(member -> !isolated.contains(member)).toList());
    }

    /// Lets time pass until one of these members is elected, and returns it when no election is
    /// under way among them. It leads until the test ends its leadership or lets time pass.
    public Node leaderAmong(List<Integer> members) {
        List<Node> among = members.stream().map(this::node).toList();
        var leader = new AtomicReference<Node>();
        eventually(
                Promised.FAILOVER,
                "a leader",
                () -> {
                    if (among.stream().noneMatch(node -> node.division().getInfo().isLeader())) {
                        passTime();
                    }
                    among.stream()
                            .filter(node -> leadsUnchallenged(node, among))
                            .forEach(leader::set);
                    return leader.get() != null;
                });
        return leader.get();
    }

    private static boolean leadsUnchallenged(Node node, List<Node> among) {
        long term = node.division().getInfo().getCurrentTerm();
        return node.leads()
                && among.stream()
                        .map(other -> other.division().getInfo())
                        .noneMatch(other -> other.isCandidate() || other.getCurrentTerm() > term);
    }

    /// Waits for a condition while election timeouts run. Any member may lead afterwards, or none.
    public void passTimeUntil(String what, BooleanSupplier condition) {
        eventually(
                what,
                () -> {
                    passTime();
                    return condition.getAsBoolean();
                });
    }

    /// As [#passTimeUntil], but only as fast as a quorum answers this leader, which so stays.
    public void passTimeUnder(Node leader, String what, BooleanSupplier condition) {
        passTimeUntil(
                what,
                () -> {
                    get(leader.log().readIndex().confirmLeadership());
                    return condition.getAsBoolean();
                });
    }

    /// At twice the real speed, which is the most that a member's `RaftClock` follows.
    private void passTime() {
        electionTicker.advance(POLL.multipliedBy(2));
        nodes.values().forEach(node -> Campaign.wakeTimer(node.division()));
    }

    public Node follower() {
        int leader = leader().member();
        return node(others(leader).getFirst());
    }

    public List<Integer> others(int member) {
        return members().stream().filter(other -> other != member).toList();
    }

    /// Waits for a condition. Polls at a fixed rate, on which [#passTime] depends.
    public static void eventually(String what, BooleanSupplier condition) {
        eventually(Eventually.DEFAULT_BOUND, what, condition);
    }

    private static void eventually(Duration bound, String what, BooleanSupplier condition) {
        long until = LoadAdjustedClock.nanos() + bound.toNanos();
        while (!condition.getAsBoolean()) {
            if (LoadAdjustedClock.nanos() > until) {
                throw new AssertionError("still not: " + what);
            }
            try {
                Thread.sleep(POLL);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new AssertionError(e);
            }
        }
    }

    public static <T> T get(CompletableFuture<T> future) {
        return future.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
    }

    @Override
    public void close() {
        if (members().size() > 1) {
            // A leader would wait for its handover to a member that stops too.
            nodes.values().forEach(node -> Campaign.resign(node.division()));
        }
        List.copyOf(nodes.values()).parallelStream().forEach(Node::close);
        relays.values().forEach(Relay::close);
    }

    Relay relay(int from, int to) {
        return relays.computeIfAbsent(from + ">" + to, direction -> new Relay(ports[to]));
    }

    /// Copies a directory with all that it holds.
    public static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> paths = Files.walk(from)) {
            for (Path path : paths.toList()) {
                Files.copy(path, to.resolve(from.relativize(path).toString()));
            }
        }
    }
}
