package io.leme.controllers.informer;

import io.leme.machinery.apiclient.ApiTransport;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Fills an informer: lists its kind, then watches it, and lists again when the watch can't go on.
///
/// Threads: one of its own. It is interrupted to end a watch.
final class ListWatch implements ApiTransport.WatchListener, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ListWatch.class);
    private static final Duration AFTER_FAILURE = Duration.ofMillis(500);

    /// A list that has failed this often in a row is logged once, because controllers wait for it.
    private static final int LOGGED_FAILURE = 10;

    private final Informer informer;
    private final ApiTransport transport;
    private final Thread thread;
    private long version;
    private int failures;
    private volatile boolean closed;

    private ListWatch(Informer informer, ApiTransport transport) {
        this.informer = informer;
        this.transport = transport;
        this.thread =
                Thread.ofVirtual()
                        .name("informer-" + informer.kind().resource())
                        .unstarted(this::run);
    }

    static ListWatch start(Informer informer, ApiTransport transport) {
        var started = new ListWatch(informer, transport);
        started.thread.start();
        return started;
    }

    Informer informer() {
        return informer;
    }

    void listAgain() {
        informer.pending().requestList();
        thread.interrupt();
    }

    private void run() {
        while (!closed) {
            try {
                if (!listAndWatch()) {
                    Thread.sleep(AFTER_FAILURE);
                }
            } catch (InterruptedException toListOrClose) {
                LOG.debug("The watch of {} was ended.", informer.kind().resource());
            }
        }
    }

    /// @return false after a failure
    private boolean listAndWatch() throws InterruptedException {
        try {
            informer.pending().openListRequest().ifPresent(this::list);
            transport.watch(informer.kind(), version, this);
            return true;
        } catch (ApiException failure) {
            informer.pending().requestList();
            LOG.atLevel(++failures == LOGGED_FAILURE ? Level.WARN : Level.DEBUG)
                    .log(
                            "Can't watch {}, will retry: {}",
                            informer.kind().resource(),
                            failure.getMessage());
            return failure.is(StatusReason.EXPIRED);
        } catch (RuntimeException broken) {
            informer.pending().requestList();
            if (!closed) {
                LOG.warn("Watching {} failed, will retry.", informer.kind().resource(), broken);
            }
            return false;
        }
    }

    private void list(long request) {
        var listing = transport.list(informer.kind(), "", LabelSelector.EVERYTHING);
        informer.replace(listing);
        version = listing.resourceVersion();
        informer.pending().listed(request, version);
        failures = 0;
    }

    @Override
    public void put(KubeObject object) {
        informer.put(object);
        bookmark(object.resourceVersion());
    }

    @Override
    public void remove(KubeObject object) {
        informer.remove(object);
        bookmark(object.resourceVersion());
    }

    @Override
    public void unreadable(NamespacedName name, long resourceVersion) {
        informer.markUnreadable(name);
        bookmark(resourceVersion);
    }

    @Override
    public void bookmark(long resourceVersion) {
        version = resourceVersion;
        informer.pending().seen(resourceVersion);
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
        informer.pending().close();
    }
}
