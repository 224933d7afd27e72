package io.leme.client.watch;

import io.leme.client.error.ErrorFamily;
import io.leme.client.error.ErrorReason;
import io.leme.client.error.StoreException;
import io.leme.client.grpc.log.FailureLog;
import io.leme.client.kv.KeyRange;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Passes single events and the final error of a watcher to functions, and logs outages.
record LambdaListener(KeyRange keys, Consumer<WatchEvent> events, Consumer<StoreException> errors)
        implements WatchListener {
    private static final Logger LOG = LoggerFactory.getLogger(LambdaListener.class);

    static LambdaListener loggingErrors(KeyRange keys, Consumer<WatchEvent> events) {
        return new LambdaListener(
                keys,
                events,
                error -> FailureLog.error(LOG, "the watcher of " + keys + " has ended", error));
    }

    @Override
    public void onEvents(WatchBatch batch) {
        batch.events().forEach(events);
    }

    @Override
    public void onCompacted(long compactRevision) {
        ErrorReason reason = ErrorReason.COMPACTED;
        onError(new StoreException(ErrorFamily.REJECTED, reason.code(), reason.text()));
    }

    @Override
    public void onError(StoreException error) {
        errors.accept(error);
    }

    @Override
    public void onDisconnected(StoreException cause) {
        LOG.warn("the watcher of {} waits for a connection: {}", keys, cause.text());
    }
}
