/// Validation of pod specs and their parts: containers, volumes, scheduling and security. Only
/// [SecurityProfileAnnotations#copyToFields] changes objects.
///
/// Called by the rules of pods and of the kinds that contain a pod template.
@NullMarked
package io.leme.gateway.kind.validation.pod;

import org.jspecify.annotations.NullMarked;
