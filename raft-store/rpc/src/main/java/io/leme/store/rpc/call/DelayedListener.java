package io.leme.store.rpc.call;

import io.grpc.ServerCall.Listener;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The listener of a call that starts later than it arrived. Earlier events are kept in order;
/// there are hardly any, because gRPC delivers no message before the call requests one.
///
/// Threads: one thread starts the call, another one of gRPC's delivers events; each holds the lock.
public final class DelayedListener<ReqT> extends Listener<ReqT> {
    private final List<Consumer<Listener<ReqT>>> pending = new ArrayList<>();
    private final Runnable cancelled;
    private @Nullable Listener<ReqT> delegate;

    /// @param cancelled called when the client has cancelled the call
    public DelayedListener(Runnable cancelled) {
        this.cancelled = cancelled;
    }

    public synchronized void start(Supplier<Listener<ReqT>> call) {
        Listener<ReqT> listener = call.get();
        delegate = listener;
        pending.forEach(event -> event.accept(listener));
        pending.clear();
    }

    @Override
    public void onMessage(ReqT message) {
        deliver(listener -> listener.onMessage(message));
    }

    @Override
    public void onHalfClose() {
        deliver(Listener::onHalfClose);
    }

    @Override
    public void onCancel() {
        cancelled.run();
        deliver(Listener::onCancel);
    }

    @Override
    public void onComplete() {
        deliver(Listener::onComplete);
    }

    @Override
    public void onReady() {
        deliver(Listener::onReady);
    }

    private synchronized void deliver(Consumer<Listener<ReqT>> event) {
        if (delegate == null) {
            pending.add(event);
        } else {
            event.accept(delegate);
        }
    }
}
