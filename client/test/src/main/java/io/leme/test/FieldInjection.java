package io.leme.test;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A value that the extension has put into a field. Only such a value is ever replaced, and never
/// one of the test. A field has several if tests share an instance, or classes inherit it.
@SuppressWarnings("ReferenceEquality") // A test may define equals as it likes.
final class FieldInjection implements AutoCloseable {
    /// Those whose tests still run, the newest last.
    private static final List<FieldInjection> OPEN = new ArrayList<>();

    /// The values of the others, as long as something refers to them.
    private static final Set<Object> ENDED = Collections.newSetFromMap(new WeakHashMap<>());

    private final Field field;
    private final @Nullable Object instance;
    private @Nullable Object value;

    /// @param instance null for a static field
    FieldInjection(Field field, @Nullable Object instance) {
        this.field = field;
        this.instance = instance;
        field.setAccessible(true);
    }

    /// Does nothing if the test has set the field.
    void inject(Supplier<Object> source) {
        // Runs the initializer of the class, which must not happen under the lock.
        if (read() != null && !holdsInjectedValue()) {
            return;
        }
        value = source.get();
        synchronized (OPEN) {
            OPEN.add(this);
            write();
        }
    }

    /// Gives the field back to another test that has it and still runs.
    @Override
    public void close() {
        synchronized (OPEN) {
            if (OPEN.remove(this)) {
                ENDED.add(value);
                if (read() == value) {
                    OPEN.stream()
                            .filter(this::hasSameField)
                            .reduce((older, newer) -> newer)
                            .ifPresent(FieldInjection::write);
                }
            }
        }
    }

    private boolean holdsInjectedValue() {
        synchronized (OPEN) {
            Object present = read();
            return ENDED.contains(present)
                    || OPEN.stream().anyMatch(each -> hasSameField(each) && each.value == present);
        }
    }

    private boolean hasSameField(FieldInjection other) {
        return field.equals(other.field) && instance == other.instance;
    }

    private @Nullable Object read() {
        try {
            return field.get(instance);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(field + " can't be read", e);
        }
    }

    private void write() {
        try {
            field.set(instance, value);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(field + " can't be set", e);
        }
    }
}
