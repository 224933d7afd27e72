/// Reads `--admission-control-config-file` ([AdmissionConfiguration]), and the directories of
/// static manifests that it names.
@NullMarked
package io.leme.gateway.admission.config;

import org.jspecify.annotations.NullMarked;
