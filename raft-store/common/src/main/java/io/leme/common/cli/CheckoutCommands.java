package io.leme.common.cli;

import java.util.List;

/// The declarations of the commands that exist only in a checkout.
public final class CheckoutCommands {
    public static final List<CommandSpec> ALL =
            List.of(
                    new CommandSpec("test", "Run the tests", "$ leme test"),
                    new CommandSpec("check", "Run the static checks", "$ leme check"),
                    new CommandSpec("build", "Build, and train the caches", "$ leme build"),
                    new CommandSpec("install", "Install the Maven artifacts", "$ leme install"),
                    new CommandSpec("dist", "Package a release", "$ leme dist"),
                    new CommandSpec("image", "Build a container image", "$ leme image"),
                    new CommandSpec("jdk", "Print the path of the JDK", "$ leme jdk"));

    private CheckoutCommands() {}
}
