package io.leme.store.rpc.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.leme.common.direct.DirectCalls;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.PutResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class DirectCallTest {
    private static final PutResponse RESPONSE = PutResponse.newBuilder().build();

    private final List<String> events = new ArrayList<>();
    private final List<StreamObserver<PutResponse>> open = new ArrayList<>();
    private Consumer<StreamObserver<PutResponse>> service = open::add;

    @AutoClose
    private final LoopbackServer server =
            LoopbackServer.open(
                    List.of(
                            new KVGrpc.KVImplBase() {
                                @Override
                                public void put(
                                        PutRequest request, StreamObserver<PutResponse> observer) {
                                    var call = (ServerCallStreamObserver<PutResponse>) observer;
                                    call.setOnCloseHandler(() -> events.add("complete"));
                                    call.setOnCancelHandler(() -> events.add("cancelled"));
                                    Context.current()
                                            .addListener(
                                                    _ -> events.add("context ended"),
                                                    Runnable::run);
                                    service.accept(observer);
                                    events.add(
                                            LoopbackServer.isCurrentCallInProcess()
                                                    ? "started"
                                                    : "?");
                                }
                            }.bindService()),
                    List.of(),
                    1024,
                    "gateway");

    @Test
    void aCallEndsWithItsResponseWhichIsNotCopied() {
        CompletableFuture<PutResponse> call = put();
        assertThat(events).containsExactly("started");

        Responder.send(RESPONSE, open.getFirst());

        assertThat(call.resultNow()).isSameAs(RESPONSE);
        assertThat(events).containsExactly("started", "complete", "context ended");
    }

    @Test
    void aServiceThatAnswersAtOnceHearsOfTheEndWhenItHasReturned() {
        service = observer -> observer.onError(Status.NOT_FOUND.asException());

        assertThat(put().exceptionNow()).hasMessage("NOT_FOUND");
        assertThat(events).containsExactly("started", "complete", "context ended");
    }

    @Test
    void aCancelledCallEndsOnce() {
        put().cancel(false);

        open.getFirst().onError(Status.ABORTED.asException());

        assertThat(events).containsExactly("started", "cancelled", "context ended");
    }

    @Test
    void aClosedServerIsNotFound() {
        server.close();

        assertThat(DirectCalls.SERVERS).doesNotContainKey(server.name());
    }

    private CompletableFuture<PutResponse> put() {
        return DirectCalls.SERVERS
                .get(server.name())
                .call(KVGrpc.getPutMethod(), PutRequest.getDefaultInstance(), new Metadata());
    }
}
