package io.leme.controllers.scheduler.filter;

/// Says that a pod can run on no node, for a reason that does not depend on the node.
public final class UnschedulableException extends Exception {
    private final Obstacle obstacle;

    public UnschedulableException(Obstacle obstacle, String reason) {
        super(reason, null, false, false);
        this.obstacle = obstacle;
    }

    public Obstacle obstacle() {
        return obstacle;
    }
}
