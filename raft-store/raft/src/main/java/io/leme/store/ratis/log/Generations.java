package io.leme.store.ratis.log;

/// Distinguishes a forced new cluster from the original one, by their terms.
///
/// Both have the same cluster id, and the old one may have added members that the survivor has
/// never heard of. So the new one begins a *generation*: a range of terms that the old one cannot
/// reach by elections, and does not learn of, because its calls are refused without a term.
///
/// Tests: `ForcedNewClusterTest`, and the model `forced-new-cluster.pml`.
public final class Generations {
    private static final long TERMS = 1_000_000_000;

    private Generations() {}

    /// The first term of the generation after that of `term`.
    static long next(long term) {
        return (term / TERMS + 1) * TERMS;
    }

    /// Whether a member in `term` belongs to a cluster that a member in `ownTerm` has left.
    public static boolean isEarlier(long term, long ownTerm) {
        return term / TERMS < ownTerm / TERMS;
    }
}
