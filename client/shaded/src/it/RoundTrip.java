package example;

import io.leme.client.LemeClient;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.KeyValue;
import io.leme.client.watch.WatchRequest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Watches and reads a key over TLS. In the store of `leme up`, only the gateway may write.
final class RoundTrip {
    private RoundTrip() {}

    public static void main(String[] args) throws Exception {
        try (LemeClient client = LemeClient.fromEnvironment()) {
            run(client);
        }
    }

    static void run(LemeClient client) throws Exception {
        ByteSequence key = ByteSequence.utf8("/registry/namespaces/default");
        var watched = new CompletableFuture<KeyValue>();
        WatchRequest request = WatchRequest.of(KeyRange.single(key)).withStartRevision(1);
        client.watches()
                .watch(
                        request,
                        event -> watched.complete(event.kv()),
                        watched::completeExceptionally);
        long created = watched.get(2, TimeUnit.MINUTES).modRevision();
        if (client.kv().get(key).first().orElseThrow().createRevision() != created) {
            throw new IllegalStateException("the watcher and the read disagree");
        }
        System.out.println("round trip complete");
    }
}
