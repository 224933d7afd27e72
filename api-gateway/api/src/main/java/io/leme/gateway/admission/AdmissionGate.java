package io.leme.gateway.admission;

import io.leme.machinery.clock.WaitLimit;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.status.ApiErrors;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/// Blocks writes and connections after a start until all caches of admission are filled. A policy
/// that has not been read yet would otherwise be ignored. The gateway's own writes pass, because
/// some of them precede the caches, and no user-defined rule applies to them.
///
/// Threads: any.
public final class AdmissionGate implements AdmissionPlugin {
    /// How long kube-apiserver lets a request wait.
    public static final Duration STANDARD_WAIT = Duration.ofSeconds(10);

    private static final Duration PAUSE = Duration.ofMillis(10);

    private final Duration maxWait;
    private volatile BooleanSupplier filled = () -> false;
    private volatile boolean open;

    /// @param maxWait of a request, before it is refused
    public AdmissionGate(Duration maxWait) {
        this.maxWait = maxWait;
    }

    /// Names the caches. Until then the gate is closed.
    ///
    /// @param cachesFilled whether all of them have been filled; must not block
    public void openWhen(BooleanSupplier cachesFilled) {
        filled = cachesFilled;
    }

    /// Whether all caches have been filled. The gate never closes again.
    public boolean isOpen() {
        if (!open && filled.getAsBoolean()) {
            open = true;
        }
        return open;
    }

    @Override
    public boolean handlesConnect() {
        return true;
    }

    /// As in kube-apiserver, policies can be changed at any time, so that one that can't be read
    /// can be deleted.
    @Override
    public void mutate(AdmissionRequest request) {
        if (isOpen() || request.requester().equals(User.GATEWAY) || request.isOfPolicy()) {
            return;
        }
        if (!awaitOpen()) {
            // kube-apiserver answers 403, which clients take for final.
            throw ApiErrors.tooManyRequests("admission is not yet ready to handle requests", 1);
        }
    }

    private boolean awaitOpen() {
        var limit = new WaitLimit(maxWait);
        try {
            while (!isOpen() && !limit.isOver()) {
                Thread.sleep(PAUSE);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return isOpen();
    }
}
