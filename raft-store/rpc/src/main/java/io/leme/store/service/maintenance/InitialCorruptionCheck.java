package io.leme.store.service.maintenance;

import io.leme.store.base.Ticker;
import io.leme.store.error.StoreErrorException;
import io.leme.store.service.maintenance.MemberHashes.Hash;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Compares the keys of a starting member with those of the others (etcd: `InitialCorruptCheck`).
///
/// As in etcd, one differing hash is enough, and a member is left out that is silent, is behind, or
/// has another compact revision.
public final class InitialCorruptionCheck {
    private static final Logger LOG = LoggerFactory.getLogger(InitialCorruptionCheck.class);

    private final long self;
    private final MemberHashes hashes;
    private final Duration timeout;
    private final Ticker ticker;

    /// @param timeout for the others, in addition to twice the time that the own hash takes
    public InitialCorruptionCheck(long self, MemberHashes hashes, Duration timeout, Ticker ticker) {
        this.self = self;
        this.hashes = hashes;
        this.timeout = timeout;
        this.ticker = ticker;
    }

    /// Waits for the result. The messages have etcd's words, which operators search for.
    ///
    /// @param members the ids of all members
    /// @throws IOException if this member must not start
    public void run(List<Long> members) throws IOException {
        LOG.info("starting initial corruption check");
        List<Long> others = members.stream().filter(id -> id != self).toList();
        long beganNanos = ticker.nanos();
        Optional<Hash> own = others.isEmpty() ? Optional.empty() : ownHash();
        Duration patience = timeout.plusNanos(2 * (ticker.nanos() - beganNanos));
        if (own.isPresent() && countDiffering(others, own.get(), patience) > 0) {
            throw new IOException(Long.toHexString(self) + " found data inconsistency with peers");
        }
        LOG.info("initial corruption checking passed; no corruption");
    }

    /// Empty if the leader's checkpoint replaces the state meanwhile.
    private Optional<Hash> ownHash() throws IOException {
        try {
            return hashes.applied(Long.MAX_VALUE).join();
        } catch (CompletionException failure) {
            if (failure.getCause() instanceof StoreErrorException) {
                return Optional.empty();
            }
            throw new IOException("the keys cannot be read: " + failure.getCause(), failure);
        }
    }

    private long countDiffering(List<Long> others, Hash own, Duration patience) {
        List<CompletableFuture<Boolean>> answers = new ArrayList<>();
        for (long member : others) {
            answers.add(
                    hashes.applied(member, own.revision())
                            .completeOnTimeout(
                                    Optional.empty(), patience.toNanos(), TimeUnit.NANOSECONDS)
                            .thenApply(theirs -> differs(member, theirs, own)));
        }
        return answers.stream().filter(CompletableFuture::join).count();
    }

    private static boolean differs(long member, Optional<Hash> answer, Hash own) {
        Optional<Hash> theirs =
                answer.filter(it -> it.revision() == own.revision() && it.isComparableWith(own));
        if (theirs.isEmpty()) {
            LOG.info("member {} gave no hash that can be compared", Long.toHexString(member));
            return false;
        }
        boolean differs = !theirs.get().equals(own);
        if (differs) {
            LOG.error(
                    "found different hash values from remote peer {}: {}, here {}, at revision {}",
                    Long.toHexString(member),
                    Integer.toUnsignedString(theirs.get().value()),
                    Integer.toUnsignedString(own.value()),
                    own.revision());
        }
        return differs;
    }
}
