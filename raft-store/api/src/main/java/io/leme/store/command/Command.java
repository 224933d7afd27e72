package io.leme.store.command;

/// A replicated request. It is ordered by the Raft log and applied by every member.
public sealed interface Command
        permits Put,
                DeleteRange,
                Transaction,
                Compact,
                GrantLease,
                RevokeLease,
                ExpireLease,
                PublishMember,
                SwitchAlarm,
                WrappedCommand,
                AuthChange,
                Login,
                MemberChange,
                MetaChange,
                FollowChange {}
