package io.leme.controllers.informer;

import io.leme.machinery.clock.MonotonicTime;
import io.leme.machinery.clock.Timers;
import io.leme.machinery.meta.status.ApiErrors;
import java.time.Duration;

/// How fast one client may write.
///
/// @param burst the writes that need not wait after a quiet time
public record WriteRate(int perSecond, int burst) {
    /// The defaults of `--kube-api-qps` and `--kube-api-burst` in kube-controller-manager.
    public static final WriteRate OF_CONTROLLER = new WriteRate(20, 30);

    /// The same of kube-scheduler.
    public static final WriteRate OF_SCHEDULER = new WriteRate(50, 100);

    /// A token bucket that serves its callers in order.
    ///
    /// Threads: any.
    static final class Limiter {
        private final WriteRate rate;
        private final Timers clock;
        private MonotonicTime fullAt = MonotonicTime.LONG_AGO;

        Limiter(WriteRate rate, Timers clock) {
            this.rate = rate;
            this.clock = clock;
        }

        /// Takes a token, and returns the time until it may be used.
        synchronized Duration reserve() {
            Duration interval = Duration.ofSeconds(1).dividedBy(rate.perSecond());
            MonotonicTime now = clock.now();
            fullAt = (fullAt.isAfter(now) ? fullAt : now).plus(interval);
            return now.until(fullAt).minus(interval.multipliedBy(rate.burst()));
        }

        void awaitTurn() {
            Duration wait = reserve();
            if (!wait.isPositive()) {
                return;
            }
            try {
                Thread.sleep(wait);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                throw ApiErrors.serviceUnavailable("the component has stopped");
            }
        }
    }
}
