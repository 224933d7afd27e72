package io.leme.gateway.authz;

import io.leme.machinery.meta.selector.FieldSelector;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.meta.status.ApiException;

/// The selectors that limit a `list`, `watch` or `deletecollection`.
public sealed interface Selectors {
    /// Those of an action that is not limited.
    Selectors NONE = new OfText("", "");

    FieldSelector fields();

    LabelSelector labels();

    /// Selectors that are parsed on demand, because roles never look at them. One that can't be
    /// parsed selects everything, which needs the widest permission.
    record OfText(String fieldSelector, String labelSelector) implements Selectors {
        @Override
        public FieldSelector fields() {
            try {
                return FieldSelector.parse(fieldSelector);
            } catch (ApiException _) {
                return FieldSelector.EVERYTHING;
            }
        }

        @Override
        public LabelSelector labels() {
            try {
                return LabelSelector.parse(labelSelector);
            } catch (ApiException _) {
                return LabelSelector.EVERYTHING;
            }
        }
    }

    /// Selectors whose requirements are known.
    record OfRequirements(FieldSelector fields, LabelSelector labels) implements Selectors {}
}
