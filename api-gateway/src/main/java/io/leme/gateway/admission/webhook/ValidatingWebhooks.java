package io.leme.gateway.admission.webhook;

import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.RuleSink;
import io.leme.gateway.admission.match.RequestVariables;
import io.leme.gateway.meta.status.ApiErrors;
import io.leme.gateway.meta.status.ApiException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/// Lets webhooks refuse requests: the plugin `ValidatingAdmissionWebhook` of kube-apiserver. All
/// webhooks are called at the same time, and the first of them that refuses, in the order of their
/// names, decides about the answer.
public final class ValidatingWebhooks implements AdmissionPlugin {
    private final WebhookContext context;
    private final WebhookConfigurations configurations;

    public ValidatingWebhooks(WebhookContext context) {
        this.context = context;
        this.configurations = new WebhookConfigurations(context);
    }

    /// Receives the `ValidatingWebhookConfiguration` objects.
    public RuleSink configurations() {
        return configurations;
    }

    /// A webhook and the request as it gets it.
    private record Question(AdmissionWebhook webhook, RequestVariables variables) {}

    @Override
    public boolean handlesConnect() {
        return true;
    }

    @Override
    public void validate(AdmissionRequest request) {
        List<Question> questions = new ArrayList<>();
        for (AdmissionWebhook webhook : configurations.of(request)) {
            webhook.match(request, context)
                    .ifPresent(variables -> questions.add(new Question(webhook, variables)));
        }
        List<FutureTask<List<String>>> others = new ArrayList<>();
        for (Question question :
                questions.subList(Math.min(1, questions.size()), questions.size())) {
            FutureTask<List<String>> call = new FutureTask<>(() -> ask(question));
            Thread.ofVirtual().name("webhook-" + question.webhook().name()).start(call);
            others.add(call);
        }
        try {
            if (!questions.isEmpty()) {
                ask(questions.getFirst()).forEach(request.warnings());
            }
            for (FutureTask<List<String>> each : others) {
                result(each).forEach(request.warnings());
            }
        } finally {
            others.forEach(each -> each.cancel(true));
        }
    }

    /// Returns the warnings of a webhook that lets the request pass.
    private List<String> ask(Question question) {
        List<String> warnings = new ArrayList<>();
        var _ =
                new WebhookCall(question.webhook(), context.random())
                        .run(question.variables(), false, warnings::add);
        return warnings;
    }

    private static List<String> result(FutureTask<List<String>> call) {
        try {
            return call.get();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw ApiErrors.timeout("request did not complete within requested timeout");
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof ApiException refused) {
                throw refused;
            }
            throw new IllegalStateException("a webhook call failed", failed.getCause());
        }
    }
}
