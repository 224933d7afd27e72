package io.leme.checkout;

import static io.leme.checkout.Checkout.say;

import io.leme.bench.command.HelpMain;
import io.leme.common.cli.CommandLine;
import io.leme.common.cli.UsageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// Runs a command of the checkout, or a step that precedes another command: the system property
/// `leme.build` names a program to build, and `leme.train` a cache to train. The arguments are the
/// user's words, so that a request for help or a mistyped command starts no build. With
/// `leme.train.beside`, several caches are trained in the background.
public final class CheckoutMain {
    /// Tells the script that help was printed in place of a step.
    private static final int HELP_PRINTED = 64;

    private CheckoutMain() {}

    public static void main(String[] arguments) {
        Locale.setDefault(Locale.US);
        Thread main = Thread.currentThread();
        var finished = new CountDownLatch(1);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(main, finished)));
        int status = 1;
        try {
            status = run(List.of(arguments));
        } catch (UsageException invalid) {
            System.err.println(invalid.report("leme " + arguments[0]));
            status = UsageException.EXIT_CODE;
        } catch (IOException failure) {
            // A subclass keeps its name, because its message is often only a path.
            say(failure.toString().replace("java.io.IOException: ", ""));
        } catch (InterruptedException _) {
            // The signal determines the exit code.
        } finally {
            finished.countDown();
        }
        System.exit(status);
    }

    /// Stops the child processes, and lets the main thread delete its temporary files.
    private static void stop(Thread main, CountDownLatch finished) {
        main.interrupt();
        ProcessHandle.current().children().forEach(ProcessHandle::destroy);
        try {
            finished.await(5, TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static int run(List<String> words) throws IOException, InterruptedException {
        String program = System.getProperty("leme.build");
        String cache = System.getProperty("leme.train");
        String server = System.getProperty("leme.train.beside");
        Path root = Path.of(System.getProperty("leme.checkout"));
        OptionalInt answer =
                HelpMain.pluginOr(CheckoutCommands.TREE).answer(words, System.out, System.err);
        if (answer.isPresent()) {
            boolean isStep = program != null || cache != null;
            return isStep && answer.getAsInt() == 0 ? HELP_PRINTED : answer.getAsInt();
        }
        if (program != null) {
            new IncrementalBuild(new Checkout(root)).program(program);
        } else if (cache != null && server != null) {
            CacheTraining.inBackground(new Checkout(root), List.of(cache.split(",")), server);
        } else if (cache != null) {
            CacheTraining.inCheckout(new Checkout(root), cache, false);
        } else {
            CommandLine line = CommandLine.parse(CheckoutCommands.ROOT, words).check();
            switch (line.command().name()) {
                case "test" -> {
                    return new TestCommand(new Checkout(root), line).run();
                }
                case "check" -> new CheckCommand(new Checkout(root)).run(line.operands());
                case "dist" -> new ReleaseCommands(Checkout.forRelease(root), line).dist();
                case "install" -> new ReleaseCommands(Checkout.forRelease(root), line).install();
                case "image" -> new ReleaseCommands(Checkout.forRelease(root), line).image();
                default -> throw new UsageException("unexpected arguments: " + words);
            }
        }
        return 0;
    }
}
