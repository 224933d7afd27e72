package io.leme.store.conformance.jetcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.leme.store.conformance.process.Cluster;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// A cluster and its keys in jetcd's types, and a bounded wait for its responses.
final class Endpoints {
    private Endpoints() {}

    static List<URI> of(Cluster cluster) {
        return cluster.members().stream()
                .map(member -> URI.create("http://" + member.endpoint()))
                .toList();
    }

    static ByteSequence bytes(String text) {
        return ByteSequence.from(text, UTF_8);
    }

    static <T> T join(CompletableFuture<T> future) {
        return future.orTimeout(2, TimeUnit.MINUTES).join();
    }
}
