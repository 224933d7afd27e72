package io.leme.gateway.config.serving;

import io.leme.gateway.config.access.KubeletSettings;
import java.nio.file.Path;

/// A certificate and its key, both PEM.
public record KeyPairFiles(Path certificate, Path key) implements KubeletSettings.ClientFiles {}
