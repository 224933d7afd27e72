package io.leme.gateway.admission.webhook;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionAudit;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.MutationRounds;
import io.leme.gateway.admission.Reinvocations;
import io.leme.gateway.admission.match.RequestVariables;
import io.leme.gateway.telemetry.RequestMeasurement;
import io.leme.machinery.codec.patch.ObjectPatch;
import io.leme.machinery.codec.patch.PatchConflictException;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import java.util.List;
import java.util.Optional;

/// Lets webhooks change objects: the plugin `MutatingAdmissionWebhook` of kube-apiserver.
public final class MutatingWebhooks extends WebhookPlugin {
    public MutatingWebhooks(WebhookContext context) {
        super(context);
    }

    @Override
    public void mutate(AdmissionRequest request, MutationRounds rounds) {
        List<AdmissionWebhook> webhooks = webhooksFor(request);
        if (webhooks.isEmpty()) {
            return;
        }
        Reinvocations<AdmissionWebhook> reinvocations = rounds.reinvocations(this);
        reinvocations.begin(rounds, request.object());
        for (int index = 0; index < webhooks.size(); index++) {
            AdmissionWebhook webhook = webhooks.get(index);
            if (reinvocations.skips(rounds, webhook)) {
                continue;
            }
            Optional<RequestVariables> matched = webhook.match(request, context);
            if (matched.isPresent()) {
                String position = WebhookCall.position(rounds.isSecond() ? 1 : 0, index);
                var call =
                        new WebhookCall(
                                webhook,
                                WebhookCall.Type.MUTATING,
                                position,
                                context,
                                AdmissionAudit.current());
                boolean changed =
                        RequestMeasurement.excluding(() ->
                                call.run(
                                        matched.get(),
                                        request.warnings(),
                                        patch -> change(webhook, patch, matched.get(), request)));
                reinvocations.called(rounds, webhook, changed, webhook.reinvoked());
            }
        }
        reinvocations.end(request.object());
    }

    /// Returns whether the webhook has changed the object.
    private boolean change(
            AdmissionWebhook webhook,
            ObjectPatch patch,
            RequestVariables variables,
            AdmissionRequest request) {
        ObjectNode before = variables.object();
        ObjectNode object = request.object();
        if (before == null || object == null) {
            throw ApiErrors.internal(
                    "admission webhook \""
                            + webhook.name()
                            + "\" attempted to modify the object, which is not supported for this"
                            + " operation");
        }
        ObjectNode patched = apply(patch, before);
        if (patched.equals(before)) {
            return false;
        }
        try {
            context.types().replace(request, object, before, patched);
        } catch (ApiException invalid) {
            invalid.throwIfBusy();
            throw ApiErrors.internal(invalid.status().message());
        }
        return true;
    }

    private static ObjectNode apply(ObjectPatch patch, ObjectNode object) {
        try {
            return patch.apply(object);
        } catch (PatchConflictException unfit) {
            throw ApiErrors.internal(unfit.text());
        } catch (ApiException unreadable) {
            unreadable.throwIfBusy();
            throw ApiErrors.internal(unreadable.status().message());
        }
    }
}
