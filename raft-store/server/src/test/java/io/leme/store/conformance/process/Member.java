package io.leme.store.conformance.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.leme.fixtures.Eventually;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.MaintenanceGrpc;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.StatusRequest;
import io.leme.wire.rpc.StatusResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// One member: a process that may be running, its directory and its log. The process changes with
/// every start, the member stays. Signals and starts come from one thread at a time; `client` may
/// be used by many.
public final class Member implements AutoCloseable {
    private static final Duration READY = Duration.ofMinutes(5);
    private static final Duration GONE = Duration.ofMinutes(2);
    private static final Duration ONE_TRY = Duration.ofSeconds(20);

    private final Program program;
    private final MemberSettings settings;
    private final Thread shutdownHook;
    private volatile @Nullable Process process;
    private volatile WireClient client;

    /// A member that is not started yet.
    public Member(Program program, MemberSettings settings) {
        this.program = program;
        this.settings = settings;
        this.client = new WireClient(address(), settings.transport());
        this.shutdownHook = new Thread(this::destroy);
        Runtime.getRuntime().addShutdownHook(shutdownHook);
    }

    /// Starts the process; does not wait for it to be ready.
    public void start() {
        startUnder(List.of());
    }

    /// Starts it through a program that replaces itself by the command that follows its words.
    public void startUnder(List<String> wrapper) {
        if (running()) {
            throw new IllegalStateException(settings.name() + " runs already");
        }
        try {
            Files.createDirectories(settings.log().getParent());
            var words = new ArrayList<>(wrapper);
            words.addAll(settings.command(program));
            var builder = new ProcessBuilder(words);
            builder.redirectErrorStream(true);
            builder.redirectOutput(ProcessBuilder.Redirect.appendTo(settings.log().toFile()));
            builder.environment().keySet().removeIf(Member::isSetting);
            builder.environment()
                    .putAll(
                            Map.of(
                                    "MALLOC_ARENA_MAX",
                                    "2",
                                    // RocksDB would start a shell to find this out.
                                    "ROCKSDB_MUSL_LIBC",
                                    Boolean.toString(UnpackedRocksDb.IS_MUSL)));
            process = builder.start();
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot start " + settings.name(), failure);
        }
        client.close();
        client = new WireClient(address(), settings.transport());
    }

    /// Both programs read flags from the environment too; a test's flags are those it names.
    private static boolean isSetting(String variable) {
        return variable.startsWith("ETCD") || variable.startsWith("LEME_");
    }

    /// Waits until the member answers a linearizable read; fails with its log when it ends first.
    public void awaitReady() {
        var request = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("ready")).build();
        Eventually.poll(
                READY,
                () -> settings.name() + " is ready; its log ends:\n" + logTail(),
                () -> {
                    if (!running()) {
                        throw new AssertionError(settings.name() + " ended:\n" + logTail());
                    }
                    var answer = client.call(KVGrpc.getRangeMethod(), request, ONE_TRY);
                    return answer.isGiven() ? Optional.of(answer) : Optional.empty();
                });
    }

    /// Ends the process as a power cut would end it, as far as the process can tell.
    public void kill() {
        signal(Signal.KILL);
        awaitEnd(GONE);
    }

    /// Freezes the process.
    public void pause() {
        signal(Signal.STOP);
    }

    /// Lets a frozen process run on.
    public void resume() {
        signal(Signal.CONT);
    }

    /// Asks the process to end; returns at once.
    public void terminate() {
        signal(Signal.TERM);
    }

    /// Waits for the end of the process and returns its exit code.
    public int awaitEnd(Duration bound) {
        Process running = process;
        if (running == null) {
            throw new IllegalStateException(settings.name() + " was never started");
        }
        return Eventually.poll(
                bound,
                () -> settings.name() + " ends:\n" + logTail(),
                () -> running.isAlive() ? Optional.empty() : Optional.of(running.exitValue()));
    }

    /// Whether there is a process, frozen or not.
    public boolean running() {
        Process now = process;
        return now != null && now.isAlive();
    }

    /// The client of this member; another one after each start.
    public WireClient client() {
        return client;
    }

    /// What the member says of itself.
    public Answer<StatusResponse> status() {
        return client.call(
                MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance(), ONE_TRY);
    }

    /// Whether the member answers and takes itself for the leader.
    public boolean leads() {
        return switch (status()) {
            case Answer.Given<StatusResponse>(StatusResponse status) ->
                    status.getLeader() != 0
                            && status.getLeader() == status.getHeader().getMemberId();
            case Answer.Refused<StatusResponse> refused -> false;
        };
    }

    /// How the member is started.
    public MemberSettings settings() {
        return settings;
    }

    /// Its client address.
    public InetSocketAddress address() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), settings.clientPort());
    }

    /// Its client address as `host:port`.
    public String endpoint() {
        return "127.0.0.1:" + settings.clientPort();
    }

    /// All lines it ever wrote, over all its processes.
    public List<String> log() {
        try {
            return Files.exists(settings.log())
                    ? Files.readAllLines(settings.log(), UTF_8)
                    : List.of();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /// The end of what the process has written.
    public String logTail() {
        List<String> lines = log();
        return String.join("\n", lines.subList(Math.max(0, lines.size() - 40), lines.size()));
    }

    private void signal(Signal signal) {
        Process running = process;
        if (running == null || !running.isAlive()) {
            throw new AssertionError(settings.name() + " does not run:\n" + logTail());
        }
        signal.send(running.pid());
    }

    private void destroy() {
        Process running = process;
        if (running != null) {
            running.destroyForcibly();
        }
    }

    /// Ends the process, which may be ending by itself.
    public void killIfRunning() {
        destroy();
        if (process != null) {
            awaitEnd(GONE);
        }
    }

    @Override
    public void close() {
        client.close();
        killIfRunning();
        try {
            Runtime.getRuntime().removeShutdownHook(shutdownHook);
        } catch (IllegalStateException shutdown) {
            // The hook runs already.
        }
    }
}
