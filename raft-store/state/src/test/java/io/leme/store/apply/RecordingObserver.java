package io.leme.store.apply;

import io.leme.store.base.Bytes;
import io.leme.store.command.Envelope;
import io.leme.store.command.Result;
import io.leme.store.mvcc.revision.RevisionEvents;
import java.util.ArrayList;
import java.util.List;

/// Keeps everything that it is told, in order.
final class RecordingObserver implements ApplyObserver {
    final List<RevisionEvents> revisions = new ArrayList<>();
    final List<Result> results = new ArrayList<>();
    final List<String> calls = new ArrayList<>();

    boolean needsPreviousValues = true;

    @Override
    public boolean needsPreviousValue(Bytes key) {
        return needsPreviousValues;
    }

    @Override
    public void changed(List<RevisionEvents> changed) {
        calls.add("changed");
        revisions.addAll(changed);
    }

    @Override
    public void applied(Envelope envelope, List<Result> answers) {
        calls.add("applied");
        results.addAll(answers);
    }

    @Override
    public void leaseGranted(long id, long ttlSeconds) {
        calls.add("granted " + id + " " + ttlSeconds);
    }

    @Override
    public void leaseRevoked(long id) {
        calls.add("revoked " + id);
    }

    @Override
    public void replaced() {
        calls.add("replaced");
    }

    @Override
    public void loggedOut(String user) {
        calls.add("logged out " + user);
    }

    @Override
    public void skippedEvents() {
        calls.add("skipped");
    }

    @Override
    public void historyBroken() {
        calls.add("broken");
    }

    @Override
    public void followed() {
        calls.add("followed");
    }
}
