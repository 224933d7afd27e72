package io.leme.store.fairness;

/// A call that a test can cancel, and that remembers whether it was held back.
public final class TestCall implements Requester {
    private volatile boolean cancelled;
    private volatile boolean held;
    private final Flow flow;

    public TestCall(String identity, int connection) {
        flow = new Flow(identity, connection);
    }

    public void cancel() {
        cancelled = true;
    }

    public boolean wasHeldBack() {
        return held;
    }

    @Override
    public Flow flow() {
        return flow;
    }

    @Override
    public boolean isCancelled() {
        return cancelled;
    }

    @Override
    public void heldBack() {
        held = true;
    }
}
