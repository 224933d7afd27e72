package io.leme.bench.verify.store;

import io.leme.store.follow.PromoteCommand;
import io.leme.store.rpc.SnapshotDownload;
import io.leme.testbed.cluster.LocalMember;
import io.leme.testbed.cluster.ServerPorts;
import io.leme.testbed.cluster.ServerProcess;
import io.leme.wire.follow.FollowStatus;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// One run of `leme promote`, and how far it has come.
final class PromoteRun implements AutoCloseable {
    private final List<LocalMember> members;
    private final LocalMember source;
    private final Path log;
    private final boolean aborts;
    private final CompletableFuture<Boolean> success = new CompletableFuture<>();
    private Runnable stop = () -> {};

    /// The command prints nothing for `HOLD` and `FENCE`, so these are seen at the clusters.
    enum Stage {
        COMPARISON,
        PLAN,
        REQUEST,
        HOLD,
        FENCE,
        RESULT
    }

    PromoteRun(ClusterPair pair, boolean aborts, Path log, RandomGenerator random)
            throws IOException {
        this.members = new ArrayList<>(pair.follower().members());
        this.source = pair.source().members().getFirst();
        this.log = Files.createFile(log);
        this.aborts = aborts;
        Collections.shuffle(members, random);
    }

    void startProcess(List<String> command) throws IOException {
        var words = new ArrayList<>(command);
        words.add(aborts ? "--abort" : "--yes");
        words.add(ServerPorts.flag("--endpoints", urls().toList()));
        var process = ServerProcess.start(words, log);
        stop = process::kill;
        CompletableFuture<Process> exit = process.process().onExit();
        var _ = exit.thenAccept(ended -> success.complete(ended.exitValue() == 0));
    }

    /// Runs the command's code in this process, because the start of a JVM takes longer than a
    /// switch.
    void startThread() throws IOException {
        var out = new PrintStream(Files.newOutputStream(log), true, StandardCharsets.UTF_8);
        stop = Thread.ofPlatform().daemon().start(() -> success.complete(execute(out)))::interrupt;
    }

    private boolean execute(PrintStream out) {
        try (var command = new PromoteCommand(urls().map(PromoteRun::plain).toList(), out)) {
            if (aborts) {
                command.abort();
                return true;
            }
            return command.promote(0, false, () -> true);
        } catch (IOException failure) {
            out.println(failure.getMessage());
            return false;
        } finally {
            out.close();
        }
    }

    private static SnapshotDownload.Member plain(URI url) {
        return new SnapshotDownload.Member(
                url, Optional.empty(), Optional.empty(), Optional.empty());
    }

    private Stream<URI> urls() {
        return members.stream().map(member -> member.address().clientUrl());
    }

    boolean hasReached(Stage stage) throws IOException {
        return switch (stage) {
            case COMPARISON -> hasPrinted("Comparing");
            case PLAN -> hasPrinted("Source:");
            case REQUEST -> hasPrinted("Promoting.");
            case HOLD -> hasReached(Stage.REQUEST) && holdsWrites();
            case FENCE -> hasReached(Stage.REQUEST) && isFenced();
            case RESULT -> hasPrinted("Promoted at");
        };
    }

    private boolean holdsWrites() {
        return ClusterPair.status(members.getFirst())
                .filter(status -> status.getPhase() == FollowStatus.Phase.PROMOTING)
                .isPresent();
    }

    private boolean isFenced() {
        return source.status()
                .filter(status -> status.getErrorsList().toString().contains("CORRUPT"))
                .isPresent();
    }

    boolean hasPrinted(String text) throws IOException {
        return output().contains(text);
    }

    String output() throws IOException {
        return Files.readString(log);
    }

    boolean hasEnded() {
        return success.isDone();
    }

    boolean hasSucceeded() {
        return success.getNow(false);
    }

    /// Kills a process with SIGKILL.
    @Override
    public void close() {
        stop.run();
    }
}
