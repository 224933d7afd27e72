package io.leme.store.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.KeyInterval;
import io.leme.store.command.CallerCommand;
import io.leme.store.command.Command;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.Range;
import io.leme.store.command.Result;
import io.leme.store.command.RevokeLease;
import io.leme.store.command.Transaction;
import io.leme.store.consensus.AuthoredProposer;
import io.leme.store.error.StoreError;
import io.leme.store.storage.StateFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class LargeDeletionProposerTest {
    private static final Result DONE = new Result.Done(1);
    private static final DeleteRange ALL = new DeleteRange(KeyInterval.EVERYTHING, false);

    private long format = StateFormat.STAMPS;
    private StoreError error = StoreError.TOO_MUCH_AT_ONCE;
    private boolean allAgree = true;

    @Test
    void aRefusedDeletionRaisesTheFormatAndIsProposedAgain() {
        var txn = new Transaction(List.of(), List.of(), List.of(ALL));
        for (Command command : List.of(ALL, txn, new CallerCommand("ann", 1, new RevokeLease(1)))) {
            format = StateFormat.STAMPS;
            assertThat(propose(command)).isCompletedWithValue(DONE);
        }
    }

    @Test
    void theRefusalStandsWhileAMemberDoesNotAgree() {
        allAgree = false;

        assertThat(propose(ALL).exceptionNow()).hasMessage(error.text());
    }

    @Test
    void theFormatStaysIfItWouldNotHelp() {
        assertThat(propose(new DeleteRange(KeyInterval.EVERYTHING, true)))
                .isCompletedExceptionally();
        var reading =
                new Transaction(
                        List.of(), List.of(ALL, Range.of(KeyInterval.EVERYTHING)), List.of());
        assertThat(propose(reading)).isCompletedExceptionally();
        error = StoreError.TIMEOUT;
        assertThat(propose(ALL)).isCompletedExceptionally();

        assertThat(format).isEqualTo(StateFormat.STAMPS);
    }

    private CompletableFuture<Result> propose(Command command) {
        AuthoredProposer log =
                (_, _, _) ->
                        format < StateFormat.LARGE_DELETIONS
                                ? error.failedFuture()
                                : CompletableFuture.completedFuture(DONE);
        return new LargeDeletionProposer(log, () -> format, this::raise).propose(command);
    }

    private CompletableFuture<?> raise() {
        if (!allAgree) {
            return StoreError.TIMEOUT.failedFuture();
        }
        format = StateFormat.LARGE_DELETIONS;
        return CompletableFuture.completedFuture(DONE);
    }
}
