package io.leme.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ManagedChannel;
import io.leme.fixtures.Eventually;
import io.leme.testbed.cluster.ServerPorts;
import io.leme.wire.rpc.ClusterGrpc;
import io.leme.wire.rpc.MemberAddRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The client port of a member without a vote.
@Tag("cluster")
class LearnerPortTest {
    private static final String REFUSED = "etcdserver: rpc not supported for learner";

    @AutoClose private final HttpClient http = HttpClient.newHttpClient();
    @TempDir private Path directory;

    @Test
    void aLearnerKnowsThatItIsOneAndServesNoMoreInJsonThanItMay() throws Exception {
        String founderPeer = "http://127.0.0.1:" + ServerPorts.next();
        String learnerPeer = "http://127.0.0.1:" + ServerPorts.next();
        String founders = "founder=" + founderPeer;
        try (RunningStore founder = start("founder", founderPeer, founders, "new")) {
            addLearner(founder, learnerPeer);
            String all = founders + ",learner=" + learnerPeer;
            try (RunningStore learner = start("learner", learnerPeer, all, "existing")) {
                Eventually.eventually(
                        "the learner says so",
                        () ->
                                post(learner, "maintenance/status", "{}")
                                        .contains("\"isLearner\":true"));

                String key = "{\"key\":\"YQ==\"}";
                assertThat(post(learner, "kv/put", key)).contains(REFUSED);
                assertThat(post(learner, "kv/range", key)).contains(REFUSED);
                assertThat(post(learner, "kv/range", "{\"key\":\"YQ==\",\"serializable\":true}"))
                        .contains("\"revision\"");
            }
        }
    }

    private RunningStore start(String name, String peer, String cluster, String state)
            throws Exception {
        return RunningStore.start(
                directory.resolve(name),
                "http",
                "--name=" + name,
                "--listen-peer-urls=" + peer,
                "--initial-advertise-peer-urls=" + peer,
                "--initial-cluster=" + cluster,
                "--initial-cluster-state=" + state);
    }

    private static void addLearner(RunningStore asked, String peer) {
        ManagedChannel channel = asked.connect();
        var _ =
                ClusterGrpc.newBlockingStub(channel)
                        .memberAdd(
                                MemberAddRequest.newBuilder()
                                        .addPeerURLs(peer)
                                        .setIsLearner(true)
                                        .build());
    }

    private String post(RunningStore store, String method, String json) {
        URI address = URI.create("http://127.0.0.1:" + store.clientPort + "/v3/" + method);
        HttpRequest request =
                HttpRequest.newBuilder(address)
                        .POST(HttpRequest.BodyPublishers.ofString(json))
                        .build();
        try {
            return http.send(request, HttpResponse.BodyHandlers.ofString()).body();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (InterruptedException stopping) {
            throw new IllegalStateException(stopping);
        }
    }
}
