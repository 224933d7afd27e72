package io.leme.gateway.kind.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.validation.LabelSelectorValidation;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.ObjectMeta;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Resource claims and their templates: constraints and configurations name requests of the claim.
/// An allocation stays as it is until it is removed.
///
/// @param template whether the claim is inside a template
public record DeviceClaimRules(boolean template) implements KindRules {
    @Override
    public void validate(ValidatedField object) {
        ValidatedField spec = object.at("spec");
        if (template) {
            LabelSelectorValidation.labels(spec.at("metadata").at("labels"));
        }
        ValidatedField devices = (template ? spec.at("spec") : spec).at("devices");
        Set<String> names = names(devices.at("requests"));
        for (String by : List.of("constraints", "config")) {
            for (ValidatedField user : devices.at(by).elements()) {
                user.at("requests").elements().forEach(name -> request(name, names));
            }
        }
    }

    /// The status of a device goes with its allocation, because its driver may be gone.
    @Override
    public void prepareForUpdate(ObjectNode claim, ObjectNode current, String subresource) {
        if (claim.path("status") instanceof ObjectNode status
                && status.path("devices") instanceof ArrayNode devices) {
            Set<List<String>> released = allocated(current);
            released.removeAll(allocated(claim));
            if (devices.removeIf(device -> released.contains(identity(device))).isEmpty()) {
                status.remove("devices");
            }
        }
    }

    @Override
    public void validateStatus(ValidatedField claim, ObjectNode current) {
        ValidatedField allocation = claim.at("status").at("allocation");
        JsonNode before = current.at("/status/allocation");
        if (allocation.isPresent() && before.isObject() && !allocation.value().equals(before)) {
            allocation.invalid("field is immutable");
        }
        Set<String> names = names(claim.at("spec").at("devices").at("requests"));
        allocation
                .at("devices")
                .at("results")
                .elements()
                .forEach(each -> request(each.at("request"), names));
        consumers(claim.at("status").at("reservedFor"), current);
        Set<List<String>> allocated = allocated(claim.tree());
        Set<List<String>> seen = new HashSet<>();
        for (ValidatedField device : claim.at("status").at("devices").elements()) {
            if (!allocated.contains(identity(device.value()))) {
                device.invalid("must be an allocated device in the claim");
            } else if (!seen.add(identity(device.value()))) {
                device.duplicate();
            }
        }
    }

    private static void consumers(ValidatedField consumers, ObjectNode current) {
        if (!consumers.isNonEmpty()) {
            return;
        }
        Set<JsonNode> known =
                current.at("/status/reservedFor").valueStream().collect(Collectors.toSet());
        if (!consumers.sibling("allocation").isPresent()) {
            consumers.forbidden("may not be specified when `allocated` is not set");
        } else if (ObjectMeta.of(current).isTerminating()
                && !consumers.value().valueStream().allMatch(known::contains)) {
            consumers.forbidden(
                    "new entries may not be added while `deallocationRequested` or"
                            + " `deletionTimestamp` are set");
        }
    }

    private static Set<List<String>> allocated(ObjectNode claim) {
        return claim.at("/status/allocation/devices/results")
                .valueStream()
                .map(DeviceClaimRules::identity)
                .collect(Collectors.toCollection(HashSet::new));
    }

    private static List<String> identity(JsonNode device) {
        return Stream.of("driver", "pool", "device", "shareID")
                .map(field -> device.path(field).asText(""))
                .toList();
    }

    private static void request(ValidatedField name, Set<String> names) {
        if (!names.contains(name.text())) {
            name.invalid(
                    "must be the name of a request in the claim or the name of"
                            + " a request and a subrequest separated by '/'");
        }
    }

    /// `REQUEST` and `REQUEST/SUBREQUEST`.
    private static Set<String> names(ValidatedField requests) {
        Set<String> names = new HashSet<>();
        for (ValidatedField request : requests.elements()) {
            String name = request.at("name").text();
            names.add(name);
            request.at("firstAvailable")
                    .elements()
                    .forEach(each -> names.add(name + "/" + each.at("name").text()));
        }
        return names;
    }
}
