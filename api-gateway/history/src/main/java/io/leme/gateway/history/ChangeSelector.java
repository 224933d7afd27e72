package io.leme.gateway.history;

import io.leme.common.syntax.GoBoolean;
import io.leme.machinery.meta.selector.FieldRequirement;
import io.leme.machinery.meta.selector.FieldSelector;
import io.leme.machinery.meta.status.ApiErrors;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The field selector of a list of changes.
///
/// @param since selects the changes after it
/// @param until selects the changes up to and including it
/// @param heartbeat empty for all changes
record ChangeSelector(
        ObjectSelection objects,
        Optional<MomentName> since,
        Optional<MomentName> until,
        Optional<Boolean> heartbeat) {
    private static final String GROUP = "object.group";
    private static final String RESOURCE = "object.resource";
    private static final String NAMESPACE = "object.namespace";
    private static final String NAME = "object.name";
    private static final String SINCE = "since";
    private static final String UNTIL = "until";
    private static final String HEARTBEAT = "heartbeat";
    private static final List<String> FIELDS =
            List.of(GROUP, RESOURCE, NAMESPACE, NAME, SINCE, UNTIL, HEARTBEAT);

    /// @throws ApiException BadRequest
    static ChangeSelector parse(FieldSelector selector) {
        Set<String> excluded = new HashSet<>();
        for (FieldRequirement each : selector.requirements()) {
            if (!FIELDS.contains(each.field())) {
                throw ApiErrors.badRequest(
                        "field label not supported: %s; the fields of changes are %s"
                                .formatted(each.field(), String.join(", ", FIELDS)));
            }
            if (!each.equal() && each.field().equals(RESOURCE)) {
                excluded.add(each.value());
            } else if (!each.equal()
                    || !selector.requiredValue(each.field()).orElseThrow().equals(each.value())) {
                throw ApiErrors.badRequest(
                        "the field %s can only be selected by = and one value"
                                .formatted(each.field()));
            }
        }
        return new ChangeSelector(
                new ObjectSelection(
                        selector.requiredValue(GROUP),
                        selector.requiredValue(RESOURCE).orElse(""),
                        excluded,
                        selector.requiredValue(NAMESPACE),
                        selector.requiredValue(NAME).orElse("")),
                selector.requiredValue(SINCE).map(MomentName::parse),
                selector.requiredValue(UNTIL).map(MomentName::parse),
                selector.requiredValue(HEARTBEAT).map(ChangeSelector::truth));
    }

    private static boolean truth(String text) {
        return GoBoolean.parse(text)
                .orElseThrow(
                        () -> ApiErrors.badRequest("the field heartbeat must be true or false"));
    }
}
