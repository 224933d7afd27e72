package io.leme.store.storage;

/// Called after each file of a verification, which it may delay, or end by throwing.
@FunctionalInterface
public interface VerificationProgress<E extends Exception> {
    VerificationProgress<RuntimeException> NONE = _ -> {};

    void verified(long fileBytes) throws E;
}
