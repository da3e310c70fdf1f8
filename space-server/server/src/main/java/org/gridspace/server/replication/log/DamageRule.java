package org.gridspace.server.replication.log;

/**
 * Decides what a replica does about entries that it has tried to repair. An entry that is in use and damaged on every member is
 * <em>lost</em>, and only a logged command removes it. Stateless.
 */
final class DamageRule {
    /** The reason why the replica has asked for the entries. */
    enum Occasion {
        /** A command compares their values. */
        COMMAND,
        /** The only member has checked all files before it serves clients. */
        START,
        /** A check in the background has found them. */
        CHECK
    }

    /** The outcome of asking the members for the entries. */
    enum Finding {
        /** The entries are repaired, or a member may still send them. */
        NO_LOSS,
        /** No member has sent them, and the replica cannot wait any longer. */
        OVERDUE,
        /** The replica cannot get or store them, although another member is not affected. */
        OUTDATED,
        LOST,
        /** They are lost, and the replica has already said so. */
        REPORTED_LOST
    }

    enum Role {
        /** The only member, which has not served clients yet. */
        ALONE_REPLAYING,
        ALONE_SERVING,
        LEADER,
        FOLLOWER
    }

    enum Action {
        /** Changes nothing, and asks again later if damage remains. */
        WAIT,
        /** Applies the command, which treats the values as empty. */
        COMPARE_AS_EMPTY,
        /** Stops without declaring a loss. */
        GIVE_UP,
        /** Stops, so that the leader rebuilds the replica. */
        REBUILD,
        /** Stops serving, and names the lost entries. */
        STOP,
        /** Refuses to start, and names the lost entries. */
        REFUSE,
        /** Starts to serve, and then removes the lost entries, if there are any. */
        SERVE,
        REMOVE,
        /** Logs the loss and keeps running, because stopping would only move the failure to the next leader. */
        REPORT
    }

    private DamageRule() {}

    /** @param acceptsLoss whether the host was started with {@code --accept-loss} */
    static Action decide(Occasion occasion, Finding finding, Role role, boolean acceptsLoss) {
        return switch (finding) {
            case NO_LOSS -> occasion == Occasion.START ? Action.SERVE : Action.WAIT;
            case OVERDUE -> Action.GIVE_UP;
            case OUTDATED -> Action.REBUILD;
            case LOST, REPORTED_LOST ->
                switch (occasion) {
                    // A replica goes on without an entry only if all others must do the same, so their states stay
                    // equal.
                    case COMMAND -> role == Role.ALONE_SERVING ? Action.STOP : Action.COMPARE_AS_EMPTY;
                    case START -> acceptsLoss ? Action.SERVE : Action.REFUSE;
                    case CHECK -> afterCheck(finding == Finding.LOST, role, acceptsLoss);
                };
        };
    }

    private static Action afterCheck(boolean isNew, Role role, boolean acceptsLoss) {
        Action report = isNew ? Action.REPORT : Action.WAIT;
        return switch (role) {
            case ALONE_REPLAYING -> Action.WAIT; // its start decides
            case ALONE_SERVING -> isNew ? Action.STOP : Action.WAIT;
            case LEADER -> acceptsLoss ? Action.REMOVE : report;
            case FOLLOWER -> report;
        };
    }
}
