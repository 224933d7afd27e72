package io.leme.bench.verify;

/// A wrong answer that was put into a copy of a real history, to show that the checks can fail.
public record PlantedLie(String name, boolean noticed) {}
