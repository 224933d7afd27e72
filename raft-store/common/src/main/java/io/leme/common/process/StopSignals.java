package io.leme.common.process;

import java.lang.reflect.Proxy;

/// Ends the process with exit code 0 on SIGTERM and Ctrl-C, after its shutdown hooks. The JVM would
/// end with 143, which service managers take for a failure.
public final class StopSignals {
    private StopSignals() {}

    /// Has to be called first by the main class of a server, so that it also covers the start. A
    /// server that has no shutdown hook yet ends at once, which its data survives like a crash.
    ///
    /// Uses `sun.misc.Signal` by reflection, because the compiler warns of each mention and nothing
    /// else handles signals.
    public static void exitWithZero() {
        try {
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            Object exit =
                    Proxy.newProxyInstance(
                            StopSignals.class.getClassLoader(),
                            new Class<?>[] {handler},
                            (_, _, _) -> {
                                System.exit(0);
                                return null;
                            });
            for (String name : new String[] {"TERM", "INT"}) {
                Object which = signal.getConstructor(String.class).newInstance(name);
                signal.getMethod("handle", signal, handler).invoke(null, which, exit);
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("every JDK has sun.misc.Signal", e);
        }
    }

    /// Runs a task as a shutdown hook. If a signal has begun the exit already, the task is left
    /// out.
    public static void onExit(String threadName, Runnable task) {
        try {
            Runtime.getRuntime().addShutdownHook(new Thread(task, threadName));
        } catch (IllegalStateException exiting) {
            // The process ends without waiting for the start.
        }
    }
}
