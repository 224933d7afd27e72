package io.leme.bench.scale;

import io.leme.testbed.http.ApiEndpoint;
import io.leme.testbed.http.HttpConnector;
import io.leme.testbed.http.HttpProtocol;
import io.leme.testbed.load.FixedCountRun;
import io.leme.testbed.load.Load;
import io.leme.testbed.load.Polling;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/// The event loop of all clients. The methods that wait are for the thread of the command.
final class ClientLoop implements AutoCloseable {
    /// After which clients repeat what the server has refused or ended.
    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

    /// Longer than the minute after which an API server gives up on a request.
    private static final Duration PATIENCE = Duration.ofSeconds(70);

    private final EventLoopGroup loop = HttpConnector.newLoops(1);
    private final HttpConnector connector;
    private final Consumer<String> progress;
    private Observations observations = new Observations();

    ClientLoop(ApiEndpoint admin, Consumer<String> progress) throws IOException {
        this.connector = new HttpConnector(admin, HttpProtocol.HTTP_2);
        this.progress = progress;
    }

    /// Opens a connection whose requests are those of another user.
    ///
    /// @param impersonation headers; none for the administrator
    CompletableFuture<ApiConnection> connect(Map<String, String> impersonation) {
        return connector
                .withHeaders(impersonation)
                .connect(loop)
                .thenApply(opened -> new ApiConnection(this, opened));
    }

    /// Those of the current step.
    Observations observations() {
        return observations;
    }

    /// Returns the observations so far, and begins new ones.
    Observations takeObservations() throws InterruptedException {
        return get(() -> {
            Observations taken = observations;
            observations = new Observations();
            return taken;
        });
    }

    void execute(Runnable task) {
        loop.execute(task);
    }

    void at(long nanos, Runnable task) {
        if (!loop.isShuttingDown()) {
            var _ = loop.schedule(task, nanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        }
    }

    void retry(Runnable task) {
        at(System.nanoTime() + RETRY_AFTER.toNanos(), task);
    }

    /// Computes a value on the loop.
    <T> T get(Supplier<T> value) throws InterruptedException {
        return await(() -> CompletableFuture.completedFuture(value.get()));
    }

    /// Starts work on the loop, and waits for its result.
    ///
    /// @throws CallFailure if it fails or takes too long
    <T> T await(Supplier<CompletableFuture<T>> work) throws InterruptedException {
        try {
            return CompletableFuture.completedFuture(work)
                    .thenComposeAsync(Supplier::get, loop)
                    .get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw CallFailure.of(e);
        } catch (TimeoutException _) {
            throw new CallFailure("no response for " + PATIENCE.toSeconds() + " s", "");
        }
    }

    /// Waits until a condition holds on the loop, and returns false if it does not in time.
    boolean awaitUntil(BooleanSupplier condition, Duration longest) throws InterruptedException {
        return Polling.until(longest, () -> get(condition::getAsBoolean));
    }

    /// Waits for the events of all acknowledged writes, for as long as some still arrive.
    void awaitEvents(Duration longestSilence) throws InterruptedException {
        for (int owed = get(() -> observations.owedEvents());
                owed > 0;
                owed = get(() -> observations.owedEvents())) {
            int before = owed;
            if (!awaitUntil(() -> observations.owedEvents() < before, longestSilence)) {
                return;
            }
        }
    }

    /// Runs a task for each number below `count`, `width` of them at a time.
    ///
    /// @param what for the lines of progress
    /// @throws CallFailure the first one, or if no task ends for long
    void forEach(String what, int count, int width, IntFunction<CompletableFuture<?>> task)
            throws InterruptedException {
        var run =
                new FixedCountRun(
                        count, width, (_, number, done) -> start(task, (int) number, done));
        try {
            run.require(
                    what,
                    loop,
                    done ->
                            progress.accept(
                                    String.format(
                                            Locale.ROOT, "  %s: %,d of %,d", what, done, count)));
        } catch (IllegalStateException e) {
            throw CallFailure.of(Objects.requireNonNullElse(e.getCause(), e));
        }
    }

    private static void start(IntFunction<CompletableFuture<?>> task, int number, Load.Done done) {
        var _ =
                CompletableFuture.completedFuture(number)
                        .thenCompose(task::apply)
                        .whenComplete((_, thrown) -> {
                            if (thrown == null) {
                                done.succeeded();
                            } else {
                                done.failed(thrown);
                            }
                        });
    }

    /// Closes all connections.
    @Override
    public void close() {
        var _ =
                loop.shutdownGracefully(0, 0, TimeUnit.SECONDS)
                        .awaitUninterruptibly(PATIENCE.toMillis());
    }
}
