package io.leme.store.ratis.transport;

import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/// Keeps what arrives on a stream, for the test's thread.
public class Inbox implements StreamListener {
    private final BlockingQueue<byte[]> messages = new LinkedBlockingQueue<>();
    private final CompletableFuture<String> end = new CompletableFuture<>();

    @Override
    public void onMessage(byte[] message) {
        messages.add(message);
    }

    @Override
    public void onCompleted() {
        end.complete("OK");
    }

    @Override
    public void onFailure(StreamException failure) {
        end.complete(failure.getMessage());
    }

    public byte[] next() throws InterruptedException {
        return Objects.requireNonNull(messages.poll(1, TimeUnit.MINUTES), "no message");
    }

    public boolean isEmpty() {
        return messages.isEmpty();
    }

    /// `OK`, or the status and its description.
    public String awaitEnd() {
        return end.orTimeout(1, TimeUnit.MINUTES).join();
    }
}
