package org.gridspace.cli.command.security;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.keys.Member;
import org.gridspace.keys.Role;

/** Builds a one-sentence description of what a new member may do under the default access rules. Stateless. */
final class MemberRightsSummary {
    private MemberRightsSummary() {}

    /**
     * Returns the sentence.
     *
     * @param sharesOwner whether the member's owner is, or is meant to be, the owner of other members too
     */
    static String of(Member member, boolean sharesOwner) {
        return member.name() + " will be trusted " + rights(member) + "; " + ownership(member, sharesOwner) + ".";
    }

    private static String rights(Member member) {
        if (member.roles().contains(Role.ADMIN)) {
            return "with everything: it can administer every tracker and space, and read and change all data and jobs";
        } else if (member.isLender()) {
            return "only to run tasks: it sees the code and data of the jobs that it works on, and no other entries";
        }
        List<String> activities = new ArrayList<>();
        if (member.roles().contains(Role.HOST)) {
            activities.add("host spaces");
        }
        if (member.roles().contains(Role.WORKER)) {
            activities.add("run tasks");
        }
        if (member.roles().contains(Role.USER)) {
            activities.add("submit jobs");
        }
        String last = activities.remove(activities.size() - 1);
        return "to " + (activities.isEmpty() ? "" : String.join(", ", activities) + " and ") + last
                + (member.serves()
                        ? ": as a host, it can read and change all data and jobs of every space"
                        : ": it can read, write and take the application entries of every space");
    }

    private static String ownership(Member member, boolean sharesOwner) {
        return sharesOwner
                ? "it and all other members of the owner " + member.owner()
                        + " fully trust each other's tasks and results"
                : "it is its own owner, so other members treat its tasks and results as untrusted";
    }
}
