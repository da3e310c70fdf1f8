package org.gridspace.grid;

import java.util.List;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.MemberInfo;
import org.jspecify.annotations.Nullable;

/** How a program gets to the workers of its grid. */
public enum ProgramTravel {
    /** Only the classes that a task reaches, with each kind of task: for workers of the release before. */
    REACHED,
    /** Its class path, by way of the space's hosts. */
    STORED,
    /** Not at all: tasks run in this process. */
    NEAR,
    /** Its class path, from the same files that this process reads: for workers that are its own. */
    LOCAL;

    /** An attribute of workers' registrations; those of the release before have none. */
    public static final String ATTRIBUTE = "program";
    /** What it says of a worker that gets the program's class path. */
    public static final String WHOLE = "whole";

    /** What a grid's workers can have: if one of them knows the new way, tasks go there. Null as long as there's none. */
    static @Nullable ProgramTravel to(List<FoundMember> members) {
        List<MemberInfo> workers = members.stream()
                .map(FoundMember::info)
                .filter(info -> info.kind().equals(MemberInfo.WORKER))
                .toList();
        if (workers.isEmpty()) {
            return null;
        }
        boolean isNew =
                workers.stream().anyMatch(info -> WHOLE.equals(info.attributes().get(ATTRIBUTE)));
        return isNew ? STORED : REACHED;
    }
}
