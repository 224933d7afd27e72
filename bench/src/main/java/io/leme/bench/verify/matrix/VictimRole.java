package io.leme.bench.verify.matrix;

import java.util.Locale;

/// The role that a member has when its fault begins.
public enum VictimRole {
    LEADER,
    FOLLOWER;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
