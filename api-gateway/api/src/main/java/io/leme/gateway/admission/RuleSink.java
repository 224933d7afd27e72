package io.leme.gateway.admission;

import com.fasterxml.jackson.databind.node.ObjectNode;

/// Receives the objects that contain the rules of a plugin, and their changes.
public interface RuleSink {
    /// @param object not changed any more
    void put(String name, ObjectNode object);

    void remove(String name);
}
