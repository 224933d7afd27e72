package io.leme.launcher.keys;

import static io.leme.client.kv.ByteSequence.utf8;
import static io.leme.fixtures.Eventually.assertEventually;
import static io.leme.launcher.keys.TestCallers.caller;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.leme.client.LemeClient;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.StoreException;
import io.leme.client.kv.Author;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.RangeOptions;
import io.leme.gateway.keys.space.KeySpaces;
import io.leme.gateway.keys.space.NamespaceKeys;
import io.leme.gateway.keys.space.NamespaceLeases;
import io.leme.gateway.keys.space.OpenCall;
import io.leme.gateway.keys.store.EncodedRange;
import io.leme.gateway.keys.store.KeyErrors;
import io.leme.gateway.keys.store.Operations;
import io.leme.machinery.memory.RequestMemory;
import io.leme.machinery.memory.Reservation;
import io.leme.wire.rpc.DeleteRangeRequest;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.space.Amounts;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("server")
class LaggingKeySpaceTest extends LaggingKeySpaces {
    @Test
    void aNamespaceThatWasMadeAgainIsEmptyAndGetsTheWrites() {
        run(Operations.put(KEY, KEY, 0));
        createNamespace("second-uid");
        assertThat(run(Operations.get(KEY)).response().getResponseRange().getKvsList()).isEmpty();

        createNamespace("third-uid");
        run(Operations.put(KEY, KEY, 0));

        assertThat(
                        store.client()
                                .kv()
                                .range(
                                        KeyRange.prefix(utf8("/kv" + prefix)),
                                        RangeOptions.standard())
                                .kvs())
                .map(kv -> kv.key().toUtf8().replace("/kv" + prefix, ""))
                .containsExactly("/first-uid/k/a", "/third-uid/k/a");
    }

    @Test
    void aRequestAboveTheLimitOfTheStoreIsNotTakenForALargeResponse() {
        ByteString large = ByteString.copyFrom(new byte[2_200_000]);
        var put = Operations.put(KEY, large, 0).toBuilder();
        put.getRequestPutBuilder().setPrevKv(true);

        for (var operation : List.of(put.build(), Operations.get(large))) {
            assertThatThrownBy(() -> run(operation))
                    .isInstanceOfSatisfying(
                            StoreException.class,
                            failure ->
                                    assertThat(failure.family()).isEqualTo(ErrorFamily.REJECTED));
        }
    }

    @Test
    void aWriteReservesMemoryForTheKeysThatItReturns() {
        putLargeKeys();
        assertEventually(() ->
                assertThat(spaces.with("team", NamespaceKeys::usage).getKeys()).isEqualTo(12));
        var put =
                PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("large0"))
                        .setPrevKv(true)
                        .build();

        try (Reservation request = memory.requests().open(() -> {})) {
            RequestMemory.with(request, () -> run(Operations.of(put)));
            assertThat(memory.requests().usedBytes()).isGreaterThan(1 << 20);
        }
    }

    @Test
    void aWriteWhoseNamespaceCannotBeReadIsKnownNotToHaveRun() {
        unreachable = true;

        assertThatThrownBy(() -> run(Operations.put(KEY, KEY, 0)))
                .isInstanceOfSatisfying(
                        StoreException.class,
                        failure ->
                                assertThat(KeyErrors.status(failure).status().code())
                                        .isEqualTo(503));
    }

    @Test
    void aDeletedNamespaceIsNotFound() {
        run(Operations.put(KEY, KEY, 0));

        store.client().kv().delete(utf8(prefix + "/namespaces/team"));

        assertThatThrownBy(() -> run(Operations.get(KEY)))
                .hasMessage("namespaces \"team\" not found");
    }

    @Test
    void aDeletedNamespaceRenewsNoLease() {
        NamespaceLeases leases = spaces.with("team", NamespaceKeys::leases);
        long lease = leases.grantImplicit(60, caller()).getID();
        assertThat(leases.keepAlive(lease).getTTL()).isEqualTo(60);

        store.client().kv().delete(utf8(prefix + "/namespaces/team"));

        assertThatThrownBy(() -> leases.keepAlive(lease))
                .hasMessage("namespaces \"team\" not found");
    }

    @Test
    void aResponseThatIsLargerThanTheMemoryIsNeverRead() {
        putLargeKeys();
        var all = Operations.prefix(ByteString.EMPTY);

        try (Reservation request = memory.requests().open(() -> {})) {
            assertThatThrownBy(() ->
                            RequestMemory.with(request, () -> run(Operations.of(all.build()))))
                    .hasMessageContaining("list in pages");
            assertThat(
                            RequestMemory.with(
                                            request,
                                            () -> run(Operations.of(all.setLimit(1).build())))
                                    .response()
                                    .getResponseRange()
                                    .getCount())
                    .isEqualTo(12);
        }
    }

    @Test
    void anEncodedListNeedsTheMemoryOfAParsedOneAndIsLeftToAThreadWithoutIt() {
        putLargeKeys();
        var all = Operations.prefix(ByteString.EMPTY).build();
        try (var client = LemeClient.builder().endpoints(store.inProcessEndpoint()).build();
                KeySpaces own = spacesOn(client)) {
            NamespaceKeys keys = own.with("team", each -> each);
            LongFunction<CompletableFuture<EncodedRange>> within =
                    room -> {
                        var left = new AtomicLong(room);
                        return keys.list(
                                all,
                                keys.immediate(
                                        () -> Author.NONE,
                                        bytes -> left.addAndGet(-bytes) >= 0,
                                        _ -> {}));
                    };

            assertThat(within.apply(61 << 20).join().bytes()).isGreaterThan(12 << 20);
            assertThatThrownBy(() -> within.apply(59 << 20).join())
                    .cause()
                    .isInstanceOfAny(CancellationException.class, StoreException.class);
        }
    }

    @Test
    void aRevisionThatIsLargerThanTheMemoryLeavesTheUsageRight() {
        putLargeKeys();
        RangeRequest large = Operations.prefix(ByteString.copyFromUtf8("large")).build();

        run(
                Operations.of(
                        DeleteRangeRequest.newBuilder()
                                .setKey(large.getKey())
                                .setRangeEnd(large.getRangeEnd())
                                .build()));

        assertEventually(() ->
                assertThat(spaces.with("team", NamespaceKeys::usage))
                        .isEqualTo(Amounts.getDefaultInstance()));
        run(Operations.put(KEY, KEY, 0));
    }

    @Test
    void openCallsAreBoundedAndReleaseTheirMemory() {
        List<OpenCall> calls = new ArrayList<>();

        assertThatThrownBy(() ->
                        IntStream.range(0, 10_000)
                                .forEach(_ ->
                                        calls.add(
                                                spaces.with("team", keys -> keys.open(caller())))))
                .hasMessageContaining("too many watchers");

        calls.forEach(OpenCall::close);
        assertThat(memory.residentBytes()).isZero();
    }
}
