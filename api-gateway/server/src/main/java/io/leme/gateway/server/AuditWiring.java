package io.leme.gateway.server;

import io.leme.gateway.audit.AuditBackend;
import io.leme.gateway.audit.AuditBackend.Format;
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
        if (settings.log().isEmpty() && settings.webhook().isEmpty()) {
            return AuditTrail.NONE;
        }
        // Read first, so that an error leaves no log open.
        var client =
                settings.webhook()
                        .map(each ->
                                WebhookKubeconfig.read(
                                        each.kubeconfig(), context.egress().controlPlane()));
        var metrics = new AuditMetrics(context.metrics());
        MemoryBudget memory = context.memory();
        List<AuditBackend> backends = new ArrayList<>();
        if (settings.log().isPresent()) {
            AuditSettings.Log log = settings.log().get();
            var sink = new LogSink(output(log, context.wallClock()));
            Format format = log.legacy() ? Format.LEGACY_LINE : Format.JSON_LINE;
            backends.add(backend(sink, format, log.mode(), log.truncation(), memory, metrics));
        }
        if (settings.webhook().isPresent()) {
            AuditSettings.Webhook hook = settings.webhook().get();
            var sink = new WebhookSink(client.orElseThrow(), hook.initialBackoff());
            backends.add(
                    backend(
                            sink,
                            Format.LIST_ITEM,
                            hook.mode(),
                            hook.truncation(),
                            memory,
                            metrics));
        }
        long maxListBytes = memory.totalBytes() / LIST_SHARE_DIVISOR;
        var parts =
                new AuditTrail.Parts(
                        policy.orElseGet(AuditPolicyFile::standard),
                        backends,
                        maxListBytes,
                        metrics,
                        context.wallClock());
        return context.closer().add(new AuditTrail(parts));
    }

    private static AuditBackend backend(
            AuditSink sink,
            Format format,
            AuditSettings.Mode mode,
            AuditSettings.Truncation limits,
            MemoryBudget memory,
            AuditMetrics metrics) {
        Delivery delivery = Delivery.open(sink, mode, limits.maxBatchBytes(), memory, metrics);
        return new AuditBackend(format, limits.maxEventBytes(), delivery, metrics);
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
