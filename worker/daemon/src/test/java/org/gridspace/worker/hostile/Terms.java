package org.gridspace.worker.hostile;

import org.gridspace.worker.hostile.Attack.Aim;
import org.gridspace.worker.sandbox.SandboxLevel;

/** On which terms a worker takes the attacks: each has its own policy. */
enum Terms {
    /** Time for an attack to meet the limit that it is about, however slow the machine. */
    USUAL("20s", "20s", ""),
    /** Little time, for attacks that use it up. */
    SHORT("4s", "1s", ""),
    /** With scratch space. */
    SCRATCH("20s", "20s", """
        permission org.gridspace.policy.ResourcePermission "scratch", "8m";
        permission org.gridspace.policy.ResourcePermission "files", "500";
        permission org.gridspace.policy.ResourcePermission "file-size", "4m";
        permission java.io.FilePermission "${gridspace.scratch}", "read";
        permission java.io.FilePermission "${gridspace.scratch}/-", "read,write,delete";
        """);

    private static final String POLICY = """
        grant {
            permission org.gridspace.policy.ResourcePermission "wall-time", "%s";
            permission org.gridspace.policy.ResourcePermission "cpu-time", "%s";
            permission org.gridspace.policy.ResourcePermission "memory", "64m";
            permission org.gridspace.policy.ResourcePermission "metaspace", "32m";
            permission org.gridspace.policy.ResourcePermission "threads", "20";
            permission org.gridspace.policy.ResourcePermission "result", "2m";
            permission org.gridspace.policy.ResourcePermission "output", "64k";
            permission java.lang.RuntimePermission "modifyThread";
            permission java.util.PropertyPermission "line.separator", "read";
            permission java.util.PropertyPermission "java.io.tmpdir", "read";
            %s
        };
        """;

    private final String wallTime;
    private final String processorTime;
    private final String more;

    Terms(String wallTime, String processorTime, String more) {
        this.wallTime = wallTime;
        this.processorTime = processorTime;
        this.more = more;
    }

    /** Those on which an attack is made. */
    static Terms of(Catalogued attack) {
        if (attack.mark().scratch()) {
            return SCRATCH;
        }
        return attack.mark().aim() == Aim.TIME || attack.mark().endless() ? SHORT : USUAL;
    }

    /** At {@code os}, tasks may do everything inside: as they may at {@code full} under the policy that ships. */
    String policy(SandboxLevel level) {
        String inside = "permission org.gridspace.policy.SandboxPermission \"everythingInside\";";
        return POLICY.formatted(wallTime, processorTime, level == SandboxLevel.OS ? more + inside : more);
    }
}
