package org.gridspace.admin.job;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gridspace.admin.session.SpaceSessions;
import org.gridspace.common.Texts;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.job.JobNeeds;
import org.gridspace.job.OfferedJava;
import org.gridspace.job.Owner;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.SandboxDemand;

/**
 * A worker as described by its tracker registration. Immutable.
 *
 * @param id its ID, or empty if unknown
 * @param address the machine and process of the worker
 * @param slots how many tasks it runs concurrently
 * @param level its sandbox level
 * @param isOpen whether it runs tasks of any owner
 * @param owner the owner whose tasks it runs if {@code isOpen} is false, or empty if not reported
 * @param missing what the worker lacks for a stronger sandbox; may be empty
 * @param javas the Java runtimes that it offers, if reported
 * @param attributes all attributes of its registration
 */
public record GridWorker(
        String id,
        String address,
        int slots,
        SandboxDemand level,
        boolean isOpen,
        String owner,
        String missing,
        List<OfferedJava> javas,
        Map<String, String> attributes) {
    private static final int MAX_NAME_LENGTH = 64;
    private static final int MAX_TEXT_LENGTH = 500;
    private static final int MAX_LABELS = 64;
    private static final Pattern NODE = Pattern.compile("-?\\d{1,19} \\d{1,19}");

    /** Copies the list. */
    public GridWorker {
        javas = List.copyOf(javas);
    }

    /** Parses a worker's registration. */
    public static GridWorker of(MemberInfo worker) {
        return of(worker.id().toString(), worker.address(), worker.attributes());
    }

    /** Parses the attributes of a worker whose ID is unknown. */
    public static GridWorker of(String address, Map<String, String> attributes) {
        return of("", address, attributes);
    }

    private static GridWorker of(String id, String address, Map<String, String> attributes) {
        String slots = attributes.getOrDefault("slots", "");
        Optional<SandboxDemand> level =
                SandboxDemand.of(attributes.getOrDefault("sandbox", "").toLowerCase(Locale.ROOT));
        return new GridWorker(
                id,
                name(address),
                slots.matches("\\d{1,6}") ? Integer.parseInt(slots) : 1,
                level.orElse(SandboxDemand.PROCESS),
                !attributes.getOrDefault("accepts", "all").equals("own"),
                attributes.getOrDefault("owner", ""),
                text(attributes.getOrDefault("missing", "")),
                OfferedJava.of(attributes),
                attributes);
    }

    /**
     * Returns this worker with the settings that apply to tasks for the given Java feature version, or empty if it
     * cannot run them.
     */
    Optional<GridWorker> with(int java) {
        return java <= QueuedTaskEntry.OLDEST_JAVA
                ? Optional.of(this)
                : OfferedJava.forTask(attributes, java)
                        .map(offer -> new GridWorker(
                                id, address, slots, offer.level(), offer.isOpen(), owner, missing, javas, attributes));
    }

    /** Returns whether the worker runs tasks of the given owner. */
    boolean accepts(String taskOwner) {
        return isOpen || owner.isEmpty() || owner.equals(taskOwner);
    }

    /** Returns the name of the worker's machine or, if it reports none, the machine's address. */
    String machine() {
        String machine = attributes.getOrDefault(MemberInfo.MACHINE, "");
        return machine.isEmpty() ? host() : name(machine);
    }

    /** Returns the address of the worker's machine. */
    String host() {
        return MemberInfo.hostOf(address);
    }

    String ownerName() {
        return Owner.of(attributes.get(Owner.ATTRIBUTE)).name();
    }

    boolean isOfNode() {
        return NODE.matcher(node()).matches();
    }

    /** Returns whether two workers of one machine are known to belong to different nodes. */
    boolean isOfAnotherNode(GridWorker other) {
        return isOfNode() && other.isOfNode() && !node().regionMatches(0, other.node(), 0, node().indexOf(' ') + 1);
    }

    /** Returns whether two workers of one machine belong to the same node, which has started this one later. */
    boolean isLaterOfSameNode(GridWorker other) {
        return isOfNode() && other.isOfNode() && !isOfAnotherNode(other) && node().compareTo(other.node()) > 0;
    }

    private String node() {
        return attributes.getOrDefault(JobNeeds.NODE, "");
    }

    /** Returns the process by which spaces know the worker's sessions. Its ID is empty if it is unknown. */
    SpaceSessions.Process process() {
        String machine = attributes.get(MemberInfo.MACHINE);
        return machine == null
                ? new SpaceSessions.Process("", "")
                : new SpaceSessions.Process(attributes.getOrDefault("pid", ""), machine);
    }

    /** Returns why the worker takes no tasks, or an empty string if it takes tasks. */
    String resting() {
        return text(attributes.getOrDefault(JobNeeds.RESTING, ""));
    }

    /** Returns why the worker has given back the tasks of a job, or an empty string if it has not. */
    String declines(UUID job) {
        return jobFault(job.toString());
    }

    /** Like {@link #declines}, for the first job whose ID has the given prefix. */
    String jobFault(String prefix) {
        return attributes
                .getOrDefault(JobNeeds.DECLINES, "")
                .lines()
                .filter(line -> line.startsWith(prefix))
                .map(line -> text(line.substring(line.indexOf(' ') + 1)))
                .findFirst()
                .orElse("");
    }

    /** Describes this worker in the given state. */
    WorkerSummary summary(String state, String cause, String explanation, int busy, long goneMillis) {
        List<String> labels = Stream.of(
                        attributes.getOrDefault(JobNeeds.LABELS, "").split(",", MAX_LABELS))
                .filter(label -> !label.isEmpty())
                .map(GridWorker::name)
                .toList();
        return new WorkerSummary(
                id,
                machine(),
                address,
                name(attributes.getOrDefault("pid", "")),
                ownerName(),
                state,
                cause,
                explanation,
                slots,
                busy,
                level.toString(),
                missing,
                isOpen,
                labels,
                goneMillis < 0 ? WorkerSummary.Load.of(attributes.getOrDefault(JobNeeds.LOAD, "")) : null,
                goneMillis);
    }

    private static String name(String reported) {
        return Texts.cleaned(reported, MAX_NAME_LENGTH);
    }

    private static String text(String reported) {
        return Texts.cleaned(reported, MAX_TEXT_LENGTH);
    }
}
