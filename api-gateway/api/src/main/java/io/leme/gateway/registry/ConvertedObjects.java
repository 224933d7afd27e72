package io.leme.gateway.registry;

import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.memory.RequestMemory;
import io.leme.machinery.memory.TimeSlice;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/// Collects the converted objects of a list as text, and charges the request for them.
public final class ConvertedObjects {
    private static final long CHARGE_BYTES = 1024 * 1024;
    private static final int OBJECT_BYTES = 100;

    private final List<ApiObject> objects = new ArrayList<>();
    private final TimeSlice slice = new TimeSlice();
    private long unchargedBytes;

    /// Converts objects one by one.
    public static List<ApiObject> of(List<ApiObject> stored, UnaryOperator<ApiObject> convert) {
        var converted = new ConvertedObjects();
        stored.forEach(
                each -> converted.add(each, each.readError() == null ? convert.apply(each) : each));
        return converted.finish();
    }

    /// @param served costs nothing if it is the stored object itself
    public void add(ApiObject stored, ApiObject served) {
        if (served.equals(stored) || stored.readError() != null) {
            objects.add(stored);
        } else {
            objects.add(served.textOnly());
            unchargedBytes += served.json().length + OBJECT_BYTES;
        }
        if (unchargedBytes >= CHARGE_BYTES) {
            charge();
        }
        slice.check();
    }

    public List<ApiObject> finish() {
        if (unchargedBytes > 0) {
            charge();
        }
        return objects;
    }

    private void charge() {
        RequestMemory.charge(unchargedBytes);
        unchargedBytes = 0;
    }
}
