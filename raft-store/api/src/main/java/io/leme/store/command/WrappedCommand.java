package io.leme.store.command;

/// A command that adds something to another one, and is admitted and queued as that one is. Those
/// that occur together are nested in the order of the permitted types.
public sealed interface WrappedCommand extends Command
        permits CallerCommand, WrappedCommand.InSpace, WrappedCommand.WithLease {
    Command command();

    /// The command inside all wrappers.
    static Command unwrap(Command command) {
        return command instanceof WrappedCommand wrapped ? unwrap(wrapped.command()) : command;
    }

    /// A write that is refused if it would take a space above its limits. Proposed only from format
    /// 8 on.
    record InSpace(LimitedSpace space, Command command) implements WrappedCommand {
        public TxnOperation write() {
            return (TxnOperation) unwrap(command);
        }
    }

    /// A transaction that first grants a lease, if its compares hold. Its first branch is one put
    /// with that lease, which can't fail, and gives the result of a grant. Proposed only from
    /// format 8 on.
    record WithLease(GrantLease grant, Transaction command) implements WrappedCommand {}
}
