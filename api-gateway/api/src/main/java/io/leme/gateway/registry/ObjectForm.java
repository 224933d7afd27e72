package io.leme.gateway.registry;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.GroupVersionKind;
import java.util.function.Consumer;

/// The form of the objects of a stored resource.
///
/// @param storageKey key prefix; resources with the same one serve the same objects
/// @param conversion between the version of this resource and the one that is stored
/// @param defaults sets the default values of absent fields, before admission
/// @param storedKind the kind as which objects are written to the store
/// @param returnsDeletedObject whether a delete is answered with the object instead of a Status
public record ObjectForm(
        String storageKey,
        VersionConversion conversion,
        Consumer<ObjectNode> defaults,
        GroupVersionKind storedKind,
        boolean returnsDeletedObject) {}
