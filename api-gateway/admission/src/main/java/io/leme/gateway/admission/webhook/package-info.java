/// The admission webhooks of `MutatingWebhookConfiguration` and `ValidatingWebhookConfiguration`.
///
/// [MutatingWebhooks] calls webhooks one after the other, because each sees the changes of those
/// before it; [ValidatingWebhooks] calls them at the same time. Both ask [AdmissionWebhook] whether
/// it is about the request.
@NullMarked
package io.leme.gateway.admission.webhook;

import org.jspecify.annotations.NullMarked;
