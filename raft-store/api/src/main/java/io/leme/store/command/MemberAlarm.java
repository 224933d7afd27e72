package io.leme.store.command;

/// A problem of one member that affects the whole cluster.
public record MemberAlarm(long member, Kind kind) {
    /// The problem: the space quota is exceeded, or the member's data differs from that of the
    /// others.
    public enum Kind {
        NO_SPACE,
        CORRUPT;

        /// The name in etcd's API, metrics and messages.
        public String etcdName() {
            return switch (this) {
                case NO_SPACE -> "NOSPACE";
                case CORRUPT -> "CORRUPT";
            };
        }
    }
}
