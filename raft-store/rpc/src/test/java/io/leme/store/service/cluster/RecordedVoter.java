package io.leme.store.service.cluster;

import io.leme.store.consensus.Voter;

/// A voter whose history is a field.
final class RecordedVoter implements Voter {
    private volatile History history = History.UNKNOWN;

    @Override
    public History history() {
        return history;
    }

    @Override
    public void neverRan() {
        history = History.INTACT;
    }

    @Override
    public void ranBefore() {
        history = History.LOST;
    }

    @Override
    public void refilled() {
        history = History.INTACT;
    }

    @Override
    public String describe() {
        return history.name();
    }
}
