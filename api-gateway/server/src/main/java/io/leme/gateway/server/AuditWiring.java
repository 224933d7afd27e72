package io.leme.gateway.server;

import io.leme.gateway.audit.AuditBackend;
import io.leme.gateway.audit.AuditPolicy;
import io.leme.gateway.audit.AuditPolicyFile;
import io.leme.gateway.audit.AuditTrail;
import io.leme.gateway.audit.sink.AuditSink;
import io.leme.gateway.audit.sink.Delivery;
import io.leme.gateway.audit.sink.LogOutput;
import io.leme.gateway.audit.sink.LogSink;
import io.leme.gateway.audit.sink.RotatingFile;
import io.leme.gateway.audit.sink.WebhookSink;
import io.leme.gateway.config.AuditSettings;
import io.leme.gateway.kubeconfig.WebhookKubeconfig;
import io.leme.gateway.telemetry.AuditMetrics;
import io.leme.machinery.memory.MemoryBudget;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Reads the audit policy, and opens the backends.
final class AuditWiring {
    /// A list in an event takes at most the memory budget divided by this, so that its copies fit
    /// into the part for requests, and the event into the buffer of a batch.
    private static final int LIST_SHARE_DIVISOR = 48;

    private AuditWiring() {}

    /// The trail is the first part to be opened, so it is closed after all that records events.
    ///
    /// @throws StartupException if the log can't be opened
    static AuditTrail open(AuditSettings settings, WiringContext context) {
        Optional<AuditPolicy> policy = settings.policy().map(AuditPolicyFile::read);
        if (policy.isEmpty() || (settings.log().isEmpty() && settings.webhook().isEmpty())) {
            return AuditTrail.NONE;
        }
        Optional<WebhookSink> webhook =
                settings.webhook()
                        .map(each ->
                                new WebhookSink(
                                        WebhookKubeconfig.read(each.kubeconfig()),
                                        each.initialBackoff()));
        var backends =
                new Backends(
                        context.memory(), new AuditMetrics(context.metrics()), new ArrayList<>());
        settings.log()
                .ifPresent(log ->
                        backends.add(
                                new LogSink(output(log, context.wallClock())),
                                log.legacy()
                                        ? AuditBackend.Format.LEGACY_LINE
                                        : AuditBackend.Format.JSON_LINE,
                                log.mode(),
                                log.truncation()));
        settings.webhook()
                .ifPresent(each ->
                        backends.add(
                                webhook.orElseThrow(),
                                AuditBackend.Format.LIST_ITEM,
                                each.mode(),
                                each.truncation()));
        return context.closer()
                .add(
                        new AuditTrail(
                                new AuditTrail.Parts(
                                        policy.get(),
                                        List.copyOf(backends.opened()),
                                        context.memory().totalBytes() / LIST_SHARE_DIVISOR,
                                        backends.metrics(),
                                        context.wallClock())));
    }

    private record Backends(MemoryBudget memory, AuditMetrics metrics, List<AuditBackend> opened) {
        void add(
                AuditSink sink,
                AuditBackend.Format format,
                AuditSettings.Mode mode,
                AuditSettings.Truncation limits) {
            Delivery delivery = Delivery.open(sink, mode, limits.maxBatchBytes(), memory, metrics);
            opened.add(new AuditBackend(format, limits.maxEventBytes(), delivery, metrics));
        }
    }

    private static LogOutput output(AuditSettings.Log log, InstantSource clock) {
        if (log.file().isEmpty()) {
            return LogOutput.standardOutput();
        }
        try {
            return RotatingFile.open(log.file().get(), log.rotation(), clock);
        } catch (IOException e) {
            throw new StartupException(
                    "--audit-log-path: " + log.file().get() + " can't be written: " + e, e);
        }
    }
}
