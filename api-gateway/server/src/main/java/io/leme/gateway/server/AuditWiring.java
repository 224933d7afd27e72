package io.leme.gateway.server;

import io.leme.gateway.audit.AuditTrail;
import io.leme.gateway.audit.LogAuditTrail;
import io.leme.gateway.config.AuditSettings;

/// Opens the backends of audit.
final class AuditWiring {
    private AuditWiring() {}

    static AuditTrail open(AuditSettings settings, WiringContext context) {
        return new LogAuditTrail();
    }
}
