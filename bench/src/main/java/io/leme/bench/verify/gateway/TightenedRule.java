package io.leme.bench.verify.gateway;

/// A rule that only ever gets stricter: it refuses the requests with a number below its level.
public enum TightenedRule {
    /// A role, which lists the names that its user may read.
    RIGHT,
    /// A validating admission policy.
    POLICY;

    /// The acknowledged write of a rule.
    public record Tightening(TightenedRule rule, int level, long acknowledged) {}

    /// A request that a rule has decided.
    public record RuleProbe(
            TightenedRule rule, String gateway, int number, long invoked, boolean allowed) {}
}
