package org.apache.ratis.server.impl;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Constructor;
import org.junit.jupiter.api.Test;

/// On the very object that Ratis' log keeps: the test breaks when that changes.
class StaleFlushIndexTest {
    @Test
    void whatWasCutOffCountsAsFlushedNoMore() throws ReflectiveOperationException {
        Object writes = writes();
        RatisInternals.ACKNOWLEDGED_INDEX.set(writes, 50L);
        StaleFlushIndex written = new StaleFlushIndex(writes);

        written.lowerTo(60);
        assertThat(RatisInternals.ACKNOWLEDGED_INDEX.getLong(writes)).isEqualTo(50);

        written.lowerTo(40);
        assertThat(RatisInternals.ACKNOWLEDGED_INDEX.getLong(writes)).isEqualTo(40);
    }

    private static Object writes() throws ReflectiveOperationException {
        String log = "org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogWorker";
        Constructor<?> maker = Class.forName(log + "$WriteLogTasks").getDeclaredConstructor();
        maker.setAccessible(true);
        return maker.newInstance();
    }
}
