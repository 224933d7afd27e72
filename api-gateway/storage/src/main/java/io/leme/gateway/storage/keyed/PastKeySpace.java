package io.leme.gateway.storage.keyed;

import io.leme.machinery.meta.WriteGuard;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.util.List;

/// The keys as they were at one revision, which it reports as the current one. No other revision
/// can be read through it, because the caller's right to the past was checked for this one.
record PastKeySpace(KeySpace keys, long revision) implements KeySpace {
    PastKeySpace {
        if (revision <= 0) {
            throw new IllegalArgumentException("not a past revision: " + revision);
        }
    }

    @Override
    public Found read(String key) {
        return range(key, key + "\0", 1, revision);
    }

    @Override
    public Found range(String from, String to, long limit, long asked) {
        if (asked != 0 && asked != revision) {
            throw ApiErrors.badRequest(
                    "the request is for revision %d, but the moment is revision %d"
                            .formatted(asked, revision));
        }
        Found found = keys.range(from, to, limit, revision);
        return new Found(revision, found.entries(), found.count());
    }

    @Override
    public Attempt put(String key, byte[] value, long expected, List<WriteGuard> guards) {
        throw refusal();
    }

    @Override
    public Creation create(String key, byte[] value, Version other, List<WriteGuard> guards) {
        throw refusal();
    }

    @Override
    public Attempt delete(String key, long expected, List<WriteGuard> guards) {
        throw refusal();
    }

    @Override
    public Feed feed(String prefix, long after, Listener listener) {
        throw refusal();
    }

    private static ApiException refusal() {
        return ApiErrors.of(StatusReason.METHOD_NOT_ALLOWED, "the past has only gets and lists");
    }
}
