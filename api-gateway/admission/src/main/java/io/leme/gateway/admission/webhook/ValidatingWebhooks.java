package io.leme.gateway.admission.webhook;

import io.leme.gateway.admission.AdmissionAudit;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.match.RequestVariables;
import io.leme.gateway.telemetry.RequestMeasurement;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/// Lets webhooks refuse requests: the plugin `ValidatingAdmissionWebhook` of kube-apiserver. All
/// webhooks are called at the same time, and the first of them that refuses, in the order of their
/// names, decides about the answer.
public final class ValidatingWebhooks extends WebhookPlugin {
    /// The call of a webhook, and the request as it gets it.
    private record Question(WebhookCall call, RequestVariables variables) {}

    /// The warnings of a webhook count also if it refuses the request.
    private record Answer(List<String> warnings, Optional<ApiException> refusal) {}

    public ValidatingWebhooks(WebhookContext context) {
        super(context);
    }

    @Override
    public void validate(AdmissionRequest request) {
        List<Question> questions = new ArrayList<>();
        for (AdmissionWebhook webhook : webhooksFor(request)) {
            webhook.match(request, context)
                    .ifPresent(variables ->
                            questions.add(
                                    new Question(call(webhook, questions.size()), variables)));
        }
        if (questions.isEmpty()) {
            return;
        }

        List<Answer> answers = RequestMeasurement.excluding(() -> askAll(questions));
        answers.forEach(answer -> answer.warnings().forEach(request.warnings()));
        for (Answer answer : answers) {
            if (answer.refusal().isPresent()) {
                throw answer.refusal().get();
            }
        }
    }

    /// @param index among the webhooks that are about the request
    private WebhookCall call(AdmissionWebhook webhook, int index) {
        return new WebhookCall(
                webhook,
                WebhookCall.Type.VALIDATING,
                WebhookCall.position(0, index),
                context,
                AdmissionAudit.current());
    }

    /// The first webhook is asked on the thread of the request.
    private static List<Answer> askAll(List<Question> questions) {
        List<FutureTask<Answer>> others = new ArrayList<>();
        for (Question question : questions.subList(1, questions.size())) {
            FutureTask<Answer> call = new FutureTask<>(() -> ask(question));
            Thread.ofVirtual().name("webhook-" + question.call().webhook().name()).start(call);
            others.add(call);
        }
        try {
            List<Answer> answers = new ArrayList<>(List.of(ask(questions.getFirst())));
            others.forEach(each -> answers.add(result(each)));
            return answers;
        } finally {
            others.forEach(each -> each.cancel(true));
        }
    }

    private static Answer ask(Question question) {
        List<String> warnings = new ArrayList<>();
        try {
            var _ = question.call().run(question.variables(), warnings::add, _ -> false);
            return new Answer(warnings, Optional.empty());
        } catch (ApiException refusal) {
            return new Answer(warnings, Optional.of(refusal));
        }
    }

    private static Answer result(FutureTask<Answer> call) {
        try {
            return call.get();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw ApiErrors.timeout("request did not complete within requested timeout");
        } catch (ExecutionException failed) {
            throw new IllegalStateException("a webhook call failed", failed.getCause());
        }
    }
}
