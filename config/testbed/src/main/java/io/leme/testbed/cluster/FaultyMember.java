package io.leme.testbed.cluster;

import io.leme.testbed.load.Connections;
import io.leme.testbed.load.Target;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// One member of a [FaultyCluster]. It keeps its addresses and its data across restarts.
///
/// A fault *claims* the member while it keeps it from working. Only the holder of the claim starts
/// and stops it, and a claimed member counts for no quorum that has to serve.
public final class FaultyMember implements AutoCloseable {
    private static final Pattern COMMAND =
            Pattern.compile(
                    "(etcdctl|etcdutl|leme) (member|snapshot) [a-z]+"
                            + "|--force-new-cluster|--initial-cluster-state[ =]existing");
    private static final int LAST_MESSAGE_LINES = 3;

    private final MemberAddress address;
    private final LinkProxy peerProxy;
    private final Path home;
    private final Optional<DiskImage> disk;
    private final Optional<ShiftedClock> clock;
    private final Connections connection;
    private final GrpcEndpoint endpoint;
    private final AtomicBoolean claimed = new AtomicBoolean();
    private volatile ServerProgram program;
    private volatile List<String> flags = List.of();
    private volatile @Nullable ServerProcess process;
    private volatile boolean mayExit;
    private volatile long id;

    /// @param home a directory that does not exist; other files of the member begin with its name
    FaultyMember(FaultyClusterSettings settings, Path home, DiskImage.FileSystemType fileSystem)
            throws IOException {
        String name = home.getFileName().toString();
        this.home = Files.createDirectory(home);
        this.peerProxy = new LinkProxy();
        this.address = MemberAddress.free(1).getFirst().named(name).behind(peerProxy.port());
        this.program = settings.store().program();
        this.clock =
                settings.fakeClocks()
                        ? Optional.of(new ShiftedClock(file(".clock")))
                        : Optional.empty();
        this.disk =
                settings.diskImages()
                        ? Optional.of(DiskImage.mount(home, fileSystem))
                        : Optional.empty();
        this.connection = Connections.open(Target.plain(List.of(address.clientUrl())), 1);
        this.endpoint = new GrpcEndpoint(name, connection);
    }

    public String name() {
        return address.name();
    }

    public MemberAddress address() {
        return address;
    }

    /// The id in the cluster; 0 before it is known.
    public long id() {
        return id;
    }

    public void setId(long id) {
        this.id = id;
    }

    public Path dataDirectory() {
        return home.resolve("data");
    }

    public DiskImage disk() {
        return disk.orElseThrow();
    }

    public ShiftedClock clock() {
        return clock.orElseThrow();
    }

    public LinkProxy peerProxy() {
        return peerProxy;
    }

    public GrpcEndpoint endpoint() {
        return endpoint;
    }

    public boolean tryClaim() {
        return claimed.compareAndSet(false, true);
    }

    public void release() {
        claimed.set(false);
    }

    public boolean isClaimed() {
        return claimed.get();
    }

    /// Sets the flags of all later starts.
    void setFlags(List<String> flags) {
        this.flags = List.copyOf(flags);
    }

    public ServerProgram program() {
        return program;
    }

    /// Sets the program of all later starts.
    public void setProgram(ServerProgram program) {
        this.program = program;
    }

    /// Returns before the member is ready.
    public void start() throws IOException {
        // Not a flag, because etcd and earlier releases would refuse it.
        var command = new ArrayList<>(List.of("env", "ETCD_MAX_REPAIRS=1000"));
        clock.ifPresent(fake -> command.addAll(fake.environment()));
        command.addAll(program.commandWithLibrariesIn(file(".lib")));
        command.addAll(flags);
        mayExit = false;
        process = ServerProcess.start(command, file(".log"));
    }

    /// The process of the latest start.
    public ServerProcess process() {
        return Objects.requireNonNull(process);
    }

    public boolean isAlive() {
        return process != null && process().isAlive();
    }

    long pid() {
        return process == null ? -1 : process().pid();
    }

    /// Allows the present process to end by itself, because its disk has failed.
    public void allowExit() {
        mayExit = true;
    }

    boolean mayExit() {
        return mayExit;
    }

    /// Starts the member again if it was allowed to exit and has, as a service manager would.
    ///
    /// @return false if it has exited without being allowed to
    public boolean supervise() throws IOException {
        if (isAlive()) {
            return true;
        }
        if (!mayExit) {
            return false;
        }
        start();
        return true;
    }

    /// The command that the last lines of the log tell an operator to run.
    public Optional<String> namedCommand() {
        return process().logTail().lines().toList().reversed().stream()
                .limit(LAST_MESSAGE_LINES)
                .flatMap(line -> COMMAND.matcher(line).results())
                .map(MatchResult::group)
                .findFirst();
    }

    Path file(String suffix) {
        return Path.of(home + suffix);
    }

    @Override
    public void close() throws IOException {
        if (isAlive()) {
            process().kill();
        }
        connection.close();
        peerProxy.close();
        if (disk.isPresent()) {
            disk.get().close();
        }
    }

    @Override
    public String toString() {
        return name();
    }
}
