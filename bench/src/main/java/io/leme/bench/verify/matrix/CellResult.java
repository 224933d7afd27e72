package io.leme.bench.verify.matrix;

import java.util.ArrayList;
import java.util.List;

/// The measurements and the verdict of one cell.
///
/// @param tookEffect whether there is evidence that the fault has reached the victim
/// @param losses what was acknowledged and is gone
record CellResult(
        MatrixFault fault,
        VictimRole role,
        boolean tookEffect,
        ServiceLevel service,
        List<String> losses,
        Aftermath aftermath) {
    List<String> misses() {
        var misses = new ArrayList<String>();
        if (!tookEffect) {
            misses.add("the fault had no effect");
        }
        service.miss().ifPresent(misses::add);
        if (!losses.isEmpty()) {
            misses.add("loss");
        }
        if (aftermath instanceof Aftermath.Broken) {
            misses.add("not whole");
        }
        return misses;
    }

    boolean passed() {
        return misses().isEmpty();
    }

    /// A row under [MatrixReport]'s heading.
    String row() {
        return "| %s | %s | %s | %s | %s | %s | %s |"
                .formatted(
                        fault,
                        role,
                        service.outageText(),
                        service.slowdownText(),
                        losses.isEmpty() ? "nothing" : String.join(", ", losses),
                        aftermath.text(),
                        passed() ? "passed" : "**missed**: " + String.join(", ", misses()));
    }
}
