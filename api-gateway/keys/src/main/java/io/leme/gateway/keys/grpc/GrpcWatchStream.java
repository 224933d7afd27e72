package io.leme.gateway.keys.grpc;

import io.leme.client.error.StoreException;
import io.leme.gateway.http.HttpField;
import io.leme.gateway.http.Message;
import io.leme.gateway.http.Reply;
import io.leme.gateway.keys.space.KeyCaller;
import io.leme.gateway.keys.space.KeyWatchStream;
import io.leme.gateway.keys.space.NamespaceKeys;
import io.leme.gateway.keys.space.OpenCall;
import io.leme.gateway.keys.store.KeyErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.wire.rpc.WatchRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// One client's stream of etcd's Watch service, which is one stream of the store. It ends with
/// that, and etcd's clients then resume their watchers. A client that half-closes it goes on
/// watching.
///
/// Threads: one of its own passes the requests on. The responses are taken by the event loop of the
/// client's connection, or for JSON by the thread of the request.
final class GrpcWatchStream implements Reply.Source, Reply.NonBlockingSource {
    private final OpenCall call;
    private final KeyWatchStream store;
    private final Thread reader = Thread.ofVirtual().name("grpc-reader").unstarted(this::read);
    private volatile @Nullable RuntimeException failure;

    private GrpcWatchStream(OpenCall call, KeyWatchStream store) {
        this.call = call;
        this.store = store;
    }

    static Reply open(GatewayHeaders headers, NamespaceKeys keys, KeyCaller caller) {
        var header = headers.at(0);
        OpenCall call = keys.open(caller);
        var stream = new GrpcWatchStream(call, call.closeOnFailure(() -> call.startWatch(header)));
        stream.reader.start();
        return new Reply.Stream(Reply.OK, List.of(GrpcReplies.CONTENT_TYPE), stream);
    }

    private void read() {
        try {
            GrpcInbound.read(
                    call,
                    WatchRequest.parser(),
                    request -> {
                        store.send(request);
                        store.confirmNamespace();
                    });
        } catch (StoreException | ApiException e) {
            failure = e;
            call.wake();
        } catch (InterruptedException _) {
            call.close();
        }
    }

    @Override
    public Optional<Reply.NonBlockingSource> nonBlocking() {
        return Optional.of(this);
    }

    @Override
    public void open(Runnable ready) {
        call.onWake(ready);
    }

    /// Asks to be called again after a write, because that releases its memory.
    @Override
    public State take(List<Message> messages) {
        if (end().isPresent()) {
            return State.ENDED;
        }
        store.take().forEach(each -> messages.add(GrpcFrames.framed(each)));
        return store.holdsMemory() ? State.MORE : State.WAITING;
    }

    @Override
    public void writeTo(Reply.Sink sink) {
        try {
            boolean _ =
                    call.run(() -> {
                        List<Message> messages = new ArrayList<>();
                        State state;
                        do {
                            state = take(messages);
                            call.send(sink, messages);
                            if (state == State.WAITING) {
                                call.await();
                            }
                        } while (state != State.ENDED);
                        return true;
                    });
        } catch (ApiException e) {
            failure = e;
        }
    }

    private Optional<RuntimeException> end() {
        return Optional.ofNullable(failure).or(store::failure).or(call::failure);
    }

    @Override
    public List<HttpField> trailers() {
        return GrpcReplies.trailers(call, end().orElseGet(KeyErrors::cancelled));
    }

    @Override
    public boolean isPaced() {
        return false;
    }

    @Override
    public long nanosToNext() {
        return Long.MAX_VALUE;
    }

    @Override
    public long pauseNanos() {
        return 0;
    }

    @Override
    public void stop() {
        call.close();
        reader.interrupt();
    }

    @Override
    public void close() {
        stop();
    }
}
