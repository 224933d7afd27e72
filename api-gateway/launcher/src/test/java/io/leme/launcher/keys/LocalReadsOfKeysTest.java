package io.leme.launcher.keys;

import static io.leme.client.kv.ByteSequence.utf8;
import static io.leme.launcher.keys.TestCallers.caller;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.leme.client.LemeClient;
import io.leme.common.direct.DirectCalls;
import io.leme.common.recipe.Recipes;
import io.leme.gateway.keys.space.CallerKeys;
import io.leme.gateway.keys.space.KeySpaces;
import io.leme.gateway.keys.space.NamespaceKeys;
import io.leme.gateway.keys.space.NamespaceLeases;
import io.leme.gateway.keys.store.Operations;
import io.leme.wire.lock.LockRequest;
import io.leme.wire.rpc.LeaseGrantRequest;
import io.leme.wire.rpc.LeaseTimeToLiveRequest;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.ResponseHeader;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.space.Space;
import java.net.URI;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What key spaces take from a cache, or from one member, instead of asking the quorum.
@Tag("server")
class LocalReadsOfKeysTest extends LaggingKeySpaces {
    @Test
    void theFirstUseOfANamespaceTakesItFromTheCache() {
        namespaces.freezeCache("team");
        unreachable = true;

        assertThat(run(Operations.put(KEY, KEY, 0)).revision()).isPositive();
    }

    @Test
    void aCacheThatHasTheNamespaceBeforeLeadsToThePresentOne() {
        namespaces.freezeCache("team");
        createNamespace("second-uid");

        run(Operations.put(KEY, KEY, 0));

        assertThat(store.client().kv().get(utf8("/kv" + prefix + "/second-uid/k/a")).kvs())
                .hasSize(1);
    }

    @Test
    void eachCallForALeaseOrALockAsksTheQuorumOnce() throws Exception {
        long _ = spaces.with("team", keys -> keys.leases().grantImplicit(60, caller()).getID());
        try (var proxy = new RefusingProxy(store.endpoint(), "nothing");
                var client = LemeClient.builder().endpoints("127.0.0.1:" + proxy.port()).build();
                KeySpaces own = spacesOn(client)) {
            NamespaceKeys keys = own.with("team", each -> each);
            proxy.requests().clear();

            long lease =
                    keys.leases()
                            .grant(LeaseGrantRequest.newBuilder().setTTL(600).build(), caller())
                            .getID();
            keys.run(Operations.put(KEY, KEY, lease), caller());
            var recipes =
                    new Recipes(
                            new CallerKeys(
                                    keys,
                                    caller(),
                                    at -> ResponseHeader.newBuilder().setRevision(at).build()));
            assertThat(
                            recipes.lock(
                                            LockRequest.newBuilder()
                                                    .setName(KEY)
                                                    .setLease(lease)
                                                    .build())
                                    .ticket()
                                    .heldAtOnce())
                    .isPresent();
            assertThat(keys.leases().keepAlive(lease).getTTL()).isEqualTo(600);
            assertThat(
                            keys.leases()
                                    .timeToLive(
                                            LeaseTimeToLiveRequest.newBuilder()
                                                    .setID(lease)
                                                    .build())
                                    .getGrantedTTL())
                    .isEqualTo(600);
            keys.leases().release(lease);
            keys.leases().revoke(lease, caller());

            assertThat(proxy.requests())
                    .filteredOn(each -> needsQuorum(each.getKey(), each.getValue()))
                    .map(each -> each.getKey().replaceFirst(".*/", ""))
                    .containsExactly(
                            "Grant",
                            "Txn",
                            "Txn",
                            "LeaseKeepAlive",
                            "LeaseTimeToLive",
                            "LeaseRevoke");
        }
    }

    private static boolean needsQuorum(String method, ByteString request) {
        try {
            return switch (method) {
                case "etcdserverpb.KV/Range" -> !RangeRequest.parseFrom(request).getSerializable();
                case "etcdserverpb.KV/Txn" ->
                        !TxnRequest.parseFrom(request)
                                .getSuccess(0)
                                .getRequestRange()
                                .getSerializable();
                case "lemepb.Spaces/Usage" -> !Space.parseFrom(request).getSerializable();
                default -> method.contains("Lease") || method.contains("Spaces");
            };
        } catch (InvalidProtocolBufferException malformed) {
            throw new AssertionError(malformed);
        }
    }

    @Test
    void anOutdatedOffsetReachesNoLeaseOfAnotherOwner() {
        NamespaceLeases leases = spaces.with("team", NamespaceKeys::leases);
        var grant = LeaseGrantRequest.newBuilder().setID(7).setTTL(600).build();
        leases.grant(grant, caller());
        var record = utf8("/kv" + prefix + "/first-uid/l/0000000000000007");
        long earlier = store.client().kv().get(record).first().orElseThrow().lease();
        // Another gateway is reset and grants the ID again, and the stored one goes to a stranger.
        store.client().leases().revoke(earlier);
        store.client().kv().put(utf8("/kv" + prefix + "/first-uid/offset"), utf8("1000"));
        try (KeySpaces other = spacesOn(store.client())) {
            other.with("team", keys -> keys.leases().grant(grant, caller()));
        }
        store.client().leases().grant(3000, earlier);

        run(Operations.put(KEY, KEY, 7));
        assertThat(leases.keepAlive(7).getTTL()).isEqualTo(600);
        leases.revoke(7, caller());

        assertThat(run(Operations.get(KEY)).response().getResponseRange().getKvsList()).isEmpty();
        assertThat(store.client().leases().timeToLive(earlier, false).grantedSeconds())
                .isEqualTo(3000);
        store.client().leases().revoke(earlier);
    }

    @ParameterizedTest
    @CsvSource({"no leader, 1", "request timed out, 0"})
    void aDirectWriteIsSentAgainOnlyIfItHasNotRun(String refusal, int written) {
        String endpoint = store.inProcessEndpoint();
        DirectCalls.SERVERS.put(
                URI.create(endpoint).getSchemeSpecificPart(),
                new DirectCalls() {
                    @Override
                    public <Q, R> CompletableFuture<R> call(
                            MethodDescriptor<Q, R> method, Q request, Metadata headers) {
                        return CompletableFuture.failedFuture(
                                Status.UNAVAILABLE
                                        .withDescription("etcdserver: " + refusal)
                                        .asException());
                    }
                });
        try (var client = LemeClient.builder().endpoints(endpoint).build();
                KeySpaces own = spacesOn(client)) {
            Throwable failure =
                    catchThrowable(() ->
                            own.with(
                                    "team",
                                    keys -> keys.run(Operations.put(KEY, KEY, 0), caller())));

            assertThat(failure == null).isEqualTo(written > 0);
            assertThat(run(Operations.get(KEY)).response().getResponseRange().getCount())
                    .isEqualTo(written);
        }
    }
}
