package io.leme.controllers.certificate;

import io.leme.controllers.informer.Controller;
import io.leme.controllers.informer.ControllerContext;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.pki.PemFiles;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/// Reports the certificates of a file at the start and after each change. A report that fails is
/// repeated.
final class CertificateFileWatch {
    private static final Duration PERIOD = Duration.ofSeconds(1);

    private final Path file;
    private final Consumer<List<X509Certificate>> listener;
    private final Controller controller;
    private List<X509Certificate> reported = List.of();

    private CertificateFileWatch(
            ControllerContext context,
            String name,
            Path file,
            Consumer<List<X509Certificate>> listener) {
        this.file = file;
        this.listener = listener;
        this.controller = context.controller(name, 1, this::poll);
    }

    static void register(
            ControllerContext context,
            String name,
            Path file,
            Consumer<List<X509Certificate>> listener) {
        var self = new CertificateFileWatch(context, name, file, listener);
        self.controller.enqueue(new NamespacedName("", name));
    }

    private void poll(NamespacedName key) {
        List<X509Certificate> current = PemFiles.certificates(file);
        if (!current.equals(reported)) {
            listener.accept(current);
            reported = current;
        }
        controller.enqueueAfterWallTime(key, PERIOD);
    }
}
