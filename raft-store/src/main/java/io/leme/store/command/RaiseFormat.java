package io.leme.store.command;

import java.util.List;

/// Raises the format of the state. It has no effect if the cluster has a member that is not among
/// `members`, because that one was added later and may not know the format.
///
/// @param members the ids of the members that have agreed to the format
public record RaiseFormat(long format, List<Long> members) implements Command {
    public RaiseFormat {
        members = List.copyOf(members);
    }
}
