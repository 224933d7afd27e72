package io.leme.gateway.kind.custom.story;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/// A conversion webhook. In v2 alone, `spec.colour` is `spec.color`, and also the label `tint`.
final class RenamingWebhook {
    private RenamingWebhook() {}

    static ObjectNode answer(JsonNode asked) {
        var review = (ObjectNode) StoryServer.parse(asked.toString());
        JsonNode request = review.remove("request");
        ObjectNode response = review.putObject("response").set("uid", request.get("uid"));
        response.putObject("result").put("status", "Success");
        for (JsonNode each : request.get("objects")) {
            convert((ObjectNode) each, request.get("desiredAPIVersion").asText());
        }
        response.set("convertedObjects", request.get("objects"));
        return review;
    }

    private static void convert(ObjectNode object, String apiVersion) {
        object.put("apiVersion", apiVersion);
        boolean renamed = apiVersion.endsWith("/v2");
        String from = renamed ? "colour" : "color";
        if (object.get("spec") instanceof ObjectNode spec && spec.has(from)) {
            spec.set(renamed ? "color" : "colour", spec.remove(from));
        }
        ObjectNode labels = object.withObject("/metadata/labels");
        labels.remove("tint");
        if (object.at("/spec/color").isTextual()) {
            labels.set("tint", object.at("/spec/color"));
        }
        if (labels.isEmpty()) {
            object.withObjectProperty("metadata").remove("labels");
        }
    }
}
