/// Code that the controllers of workloads share: they create and delete pods, and adopt and release
/// the objects that their selectors match.
///
/// StatefulSets and DaemonSets have a ControllerRevision for each pod template that they have had.
/// Its data must have the bytes that kube-controller-manager computes for the same template, or
/// that would replace all pods after taking over.
@NullMarked
package io.leme.controllers.owner;

import org.jspecify.annotations.NullMarked;
