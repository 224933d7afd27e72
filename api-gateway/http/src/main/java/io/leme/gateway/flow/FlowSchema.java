package io.leme.gateway.flow;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.authz.Action;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.User;
import java.util.Comparator;
import java.util.List;

/// A `FlowSchema` object, prepared for matching.
///
/// @param precedence the matching schema with the lowest number is chosen
/// @param level name of the priority level of its requests
/// @param distinguisher `ByUser`, `ByNamespace`, or empty if all its requests are one flow
record FlowSchema(
        String name,
        String uid,
        int precedence,
        String level,
        String distinguisher,
        List<FlowRule> rules) {
    static final Comparator<FlowSchema> MATCHING_ORDER =
            Comparator.comparingInt(FlowSchema::precedence).thenComparing(FlowSchema::name);

    static FlowSchema of(ObjectNode object) {
        JsonNode spec = object.path("spec");
        ObjectMeta meta = ObjectMeta.of(object);
        return new FlowSchema(
                meta.name(),
                meta.uid(),
                spec.path("matchingPrecedence").asInt(),
                spec.at("/priorityLevelConfiguration/name").asText(),
                spec.at("/distinguisherMethod/type").asText(),
                spec.path("rules").valueStream().map(FlowRule::of).toList());
    }

    boolean matches(User user, Action action) {
        for (FlowRule rule : rules) {
            if (rule.matches(user, action)) {
                return true;
            }
        }
        return false;
    }

    /// The name of a request's flow, unique among all schemas.
    String flow(User user, Action action) {
        if (distinguisher.equals("ByUser")) {
            return name + "/" + user.name();
        }
        return distinguisher.equals("ByNamespace") && action instanceof Action.OnResource asked
                ? name + "/" + asked.namespace()
                : name;
    }
}
