package io.leme.controllers.deployment;

/// The decision that a revision is to have this many pods.
record RevisionSize(DeploymentRevision revision, int size) {}
