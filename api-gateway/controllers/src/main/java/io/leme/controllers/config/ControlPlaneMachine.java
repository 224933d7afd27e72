package io.leme.controllers.config;

import io.leme.machinery.pki.IdentityFiles;
import java.nio.file.Path;

/// This machine of a control plane, and its key files, which may be replaced while it runs.
///
/// @param id unique in the cluster, and the same after a restart
/// @param authorities the CAs that clients of the gateway trust
/// @param signer the CA that signs certificate requests
/// @param tokenKeys certificates of the keys of service account tokens; the first key signs
public record ControlPlaneMachine(
        String id, Path authorities, IdentityFiles signer, Path tokenKeys) {}
