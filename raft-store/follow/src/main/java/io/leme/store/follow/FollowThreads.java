package io.leme.store.follow;

import java.util.concurrent.ThreadFactory;
import java.util.concurrent.locks.LockSupport;

/// Starts the threads of a standby and lets them wait, so that a test can run them in virtual time.
public interface FollowThreads {
    FollowThreads SYSTEM =
            new FollowThreads() {
                @Override
                public ThreadFactory platform(String name) {
                    return Thread.ofPlatform().daemon().name(name).factory();
                }

                @Override
                public ThreadFactory virtual() {
                    return Thread.ofVirtual().factory();
                }

                @Override
                public void parkNanos(long nanos) {
                    LockSupport.parkNanos(nanos);
                }
            };

    /// For tasks that read files or compute for long.
    ThreadFactory platform(String name);

    ThreadFactory virtual();

    /// As [LockSupport#parkNanos(long)], in the time of [FollowerParts#ticker].
    void parkNanos(long nanos);
}
