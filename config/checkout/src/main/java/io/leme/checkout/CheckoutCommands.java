package io.leme.checkout;

import io.leme.bench.command.HelpMain;
import io.leme.common.cli.CommandSpec;
import io.leme.common.cli.CommandTree;
import io.leme.common.cli.CommandTree.Task;
import java.util.List;

/// The declarations of the commands that exist only in a checkout.
final class CheckoutCommands {
    private static final List<CommandSpec> ALL =
            List.of(
                    new CommandSpec(
                            "test [NAME...] [-FLAG...]",
                            "Run the tests",
                            """
                            By default: the unit, property and contract tests, and a few stories
                            with real servers. They need only a JDK. Logs and times are written to
                            target/test-results. NAME is a folder of modules, or a CLASS or
                            CLASS#METHOD of any tier; only the modules that it needs are built.
                            Set a system property with -Dleme.NAME=VALUE. With any other flag,
                            such as -pl or -Dtest, Maven runs all tiers and receives the flags.
                            $ leme test raft-store/state
                            $ leme test 'Watch*Test'
                            --all  Also run slow tests, and those that start servers, clusters or
                                other programs.
                            --rest  Run only the tests that --all adds.
                            --quick  Skip the stories.
                            --without TAG  Skip the tests with this tag.
                            --coverage  Run the tests with Maven, and write JaCoCo's reports to
                                target/site/jacoco of each module.
                            """),
                    new CommandSpec(
                            "check [FOLDER...]",
                            "Run the static checks",
                            """
                            Runs the format check, Checkstyle, javac's warnings, Error Prone,
                            NullAway and the dependency rules. Without a folder, also runs
                            shellcheck, npm and go on the other sources, if they are installed.
                            To format the code, run ./mvnw spotless:apply.
                            $ leme check raft-store
                            """),
                    new CommandSpec(
                            "build",
                            "Build, and train the caches",
                            """
                            Builds everything except the tests, and trains the AOT caches that
                            speed up the start. Other commands build only what they run.
                            $ leme build
                            """),
                    new CommandSpec(
                            "install",
                            "Install the Maven artifacts",
                            """
                            Installs leme-client, leme-test (the JUnit extension), leme-server
                            (with a Java runtime for this platform) and leme-bom into the local
                            Maven repository, in the group io.leme. With LEME_AOT=off it takes
                            less time, and the server starts more slowly.
                            $ leme install
                            $ leme install --as-version 0.1.0-SNAPSHOT
                            --as-version VERSION  Install the current code under this version, for
                                projects that depend on it.
                            -D --define NAME=VALUE  Set a Maven property for the installation, such
                                as -Dmaven.repo.local=/srv/m2.
                            """),
                    new CommandSpec(
                            "dist",
                            "Package a release",
                            """
                            Creates one archive with the commands, a Java runtime and the AOT
                            caches. It runs on this platform, for any user and from any folder.
                            $ leme dist
                            --output-dir --output DIR  Folder for the archive. Default: target/dist
                            --install  Also install the release into the local Maven repository, as
                                io.leme:leme-server.
                            --platform NAME  Package for linux-x86_64, linux-aarch64, macos-x86_64
                                or macos-aarch64. A release for another platform needs --runtime,
                                and starts more slowly because it has no AOT caches.
                            --runtime DIR  A Java 25 runtime for that platform.
                            """),
                    new CommandSpec(
                            "image",
                            "Build a container image",
                            """
                            Builds an image of the release for this processor type, and runs
                            'leme dist' first if the release is missing or stale. The entry point
                            is leme, and the volume is /var/lib/leme.
                            $ leme image
                            --base IMAGE = debian:13-slim  Base image with glibc and bash. It may
                                name a registry, or be tar://FILE from 'docker save'.
                            --output-file --output FILE  Archive of the image leme:VERSION, for
                                'docker load', 'podman load' and 'kind load image-archive'.
                                Default: target/dist/leme-VERSION-PLATFORM-image.tar
                            --release DIR  Use this unpacked release.
                            --push NAME  Push the image to a registry instead, with the credentials
                                of 'docker login'.
                            --insecure  Allow registries without TLS or with an untrusted
                                certificate.
                            """),
                    new CommandSpec(
                            "jdk",
                            "Print the path of the JDK",
                            """
                            Leme uses a JDK 25, or else a later one, from JAVA_HOME, PATH or the
                            usual folders. If there is none, it downloads one, unless
                            LEME_FETCH_JDK=off.
                            $ leme jdk
                            """));

    static final CommandTree TREE = HelpMain.RELEASE.with(new Task("In this checkout", true, ALL));
    static final CommandSpec ROOT = TREE.root();

    private CheckoutCommands() {}
}
