package io.leme.store.command;

/// A command with its caller. Commands of clients are wrapped in it while authentication is
/// enabled.
///
/// @param user empty for a caller without a user name
/// @param authRevision the auth revision at which the user was authenticated; 0 for a caller
///   without a user name
public record CallerCommand(String user, long authRevision, Command command)
        implements WrappedCommand {
    public CallerCommand {
        if (command instanceof CallerCommand) {
            throw new IllegalArgumentException("nested caller commands");
        }
    }
}
