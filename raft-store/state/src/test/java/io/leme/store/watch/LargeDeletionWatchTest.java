package io.leme.store.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.apply.BackendKind;
import io.leme.store.apply.StateUnderTest;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.MetaChange.RaiseFormat;
import io.leme.store.mvcc.ReadView;
import io.leme.store.storage.StateFormat;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class LargeDeletionWatchTest {
    private static final int KEYS = 132;
    private static final long DELETION = KEYS + 2;

    @Test
    void tooManyPreviousValuesEndOnlyTheWatcherThatWantsThem(@TempDir Path root) {
        try (var state = new StateUnderTest(root, BackendKind.HEAP.factory());
                var under = new HubUnderTest(Runnable::run)) {
            state.apply(new RaiseFormat(StateFormat.LARGE_DELETIONS, List.of()));
            for (int i = 0; i < KEYS; i++) {
                state.apply(StateUnderTest.put("k" + i, "x".repeat(1 << 20)));
            }
            state.apply(new DeleteRange(KeyInterval.EVERYTHING, false));
            HubWatchStream stream = under.hub.open(new RecordingSink());
            List<HubWatcher> watchers = List.of(watcher(stream, true), watcher(stream, false));
            var read = new HistoryRead(watchers, new TextEvents(), Long.MAX_VALUE);

            try (ReadView view = state.applier().open()) {
                read.run(view, new HistoryIndex(0));
            }

            assertThat(read.result(0)).isEqualTo(new HistoryRead.Result.Compacted(DELETION + 1));
            assertThat(((HistoryRead.Result.Chunk) read.result(1)).pieces()).hasSize(1);
        }
    }

    private static HubWatcher watcher(HubWatchStream stream, boolean withPrevious) {
        var all = new EventSelection(KeyInterval.EVERYTHING, false, false, withPrevious);
        return new HubWatcher(0, stream, new WatcherSpec(0, all, DELETION, false, false), DELETION);
    }
}
