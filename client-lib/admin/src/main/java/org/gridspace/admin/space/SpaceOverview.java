package org.gridspace.admin.space;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.gridspace.admin.field.ClassVersionLabeler;
import org.gridspace.admin.finding.Finding;
import org.gridspace.admin.queue.QueueSummary;
import org.gridspace.admin.queue.ScheduleSummary;
import org.gridspace.admin.wait.TransactionSummary;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Story;

/**
 * The state of a space at one point in time, as shown on the console's overview page. Immutable.
 *
 * @param space the name of the space
 * @param now space time in milliseconds
 * @param lagMillis the difference to add to a space time to get a time of day
 * @param last the highest entry ID issued so far
 * @param alerts the current problems, most severe first
 * @param doubts the findings that may be harmless, and raise no alert
 * @param figures sizes and rates
 * @param classes the entry classes, with the most entries first
 * @param queues the user's classes as queues, with the most entries first
 * @param schedules the schedules, by name
 * @param shared the shared objects, with the most waiting threads first
 * @param hosts the replica hosts, leader first; empty for an in-memory space
 * @param transactions transactions that have held entries for some time, oldest first
 * @param awayMillis how long the space has not been responding, in which case the other values are stale; 0 if it
 *     responds
 * @param loading whether the space has never responded, but is not late yet
 */
public record SpaceOverview(
        String space,
        long now,
        long lagMillis,
        long last,
        List<Finding> alerts,
        List<Finding> doubts,
        Figures figures,
        List<ClassFigures> classes,
        List<QueueSummary> queues,
        List<ScheduleSummary> schedules,
        List<Shared> shared,
        List<Host> hosts,
        List<TransactionSummary> transactions,
        long awayMillis,
        boolean loading) {
    /** Copies the lists. */
    public SpaceOverview {
        transactions = List.copyOf(transactions);
        alerts = List.copyOf(alerts);
        doubts = List.copyOf(doubts);
        classes = List.copyOf(classes);
        queues = List.copyOf(queues);
        schedules = List.copyOf(schedules);
        shared = List.copyOf(shared);
        hosts = List.copyOf(hosts);
    }

    /** Returns the overview of a space about which nothing is known. */
    static SpaceOverview empty(String space, List<Finding> alerts, List<Host> hosts, long awayMillis, boolean loading) {
        var figures = new Figures(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
        return new SpaceOverview(
                space,
                System.currentTimeMillis(),
                0,
                0,
                alerts,
                List.of(),
                figures,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                hosts,
                List.of(),
                awayMillis,
                loading);
    }

    /** Returns the same figures with the findings of a later poll that has failed. */
    SpaceOverview outdated(List<Finding> newAlerts, List<Finding> newDoubts, long newAwayMillis) {
        return new SpaceOverview(
                space,
                now,
                lagMillis,
                last,
                newAlerts,
                newDoubts,
                figures,
                classes,
                queues,
                schedules,
                shared,
                hosts,
                transactions,
                newAwayMillis,
                false);
    }

    /**
     * The sizes and operation rates of a space.
     *
     * @param entries the number of entries
     * @param bytes the total size of their fields
     * @param written writes per second
     * @param taken takes per second
     * @param read reads per second
     * @param ratesUntil the space time up to which the rates were measured; polls in quick succession share this value
     * @param heapUsed live bytes in the leader's heap
     * @param heapMost the heap usage above which writes are refused
     * @param diskFree free bytes on the disk that stores the space
     * @param diskSize the size of that disk, or 0 for an in-memory space
     * @param diskReserve the free bytes below which writes are refused, or 0 if unknown
     * @param clients the number of open sessions
     * @param waits the number of blocked requests
     * @param userWaits how many of them are listed, and are not routine requests of the grid itself
     * @param hopeless how many blocked requests cannot be served in the current state
     * @param doubtful how many might never be served: the hopeless ones, and older ones that are not fully analyzed
     * @param transactions the number of open transactions
     * @param locks the number of locks that are held or awaited
     */
    public record Figures(
            long entries,
            long bytes,
            double written,
            double taken,
            double read,
            long ratesUntil,
            long heapUsed,
            long heapMost,
            long diskFree,
            long diskSize,
            long diskReserve,
            int clients,
            int waits,
            int userWaits,
            int hopeless,
            int doubtful,
            int transactions,
            int locks) {}

    /**
     * The statistics of one entry class.
     *
     * @param type the type ID
     * @param name the simple class name
     * @param className the binary class name
     * @param entries the number of entries
     * @param held how many of them are held by transactions or claims
     * @param delayed how many of them are delayed
     * @param dead how many of them are dead
     * @param bytes the total size of their fields
     * @param version the fields that distinguish this version from other versions of the class; empty if there are no
     *     others
     * @param internal whether the grid itself uses the class, for example for tasks and results
     */
    public record ClassFigures(
            int type,
            String name,
            String className,
            long entries,
            long held,
            long delayed,
            long dead,
            long bytes,
            String version,
            boolean internal) {
        /** Describes the classes of a space, with the most entries first. */
        static List<ClassFigures> of(Answer.Figures figures, Map<Integer, EntryType> types) {
            var versions = new ClassVersionLabeler(types.values());
            return figures.types().stream()
                    .map(each -> of(each, types.getOrDefault(each.type(), EntryType.ANY), versions))
                    .sorted(Comparator.comparingLong(ClassFigures::entries).reversed())
                    .toList();
        }

        private static ClassFigures of(Answer.TypeFigures figures, EntryType type, ClassVersionLabeler versions) {

            return new ClassFigures(
                    figures.type(),
                    EntryType.simpleName(type.className()),
                    type.className(),
                    figures.entries(),
                    figures.held() - figures.delayed() - figures.dead(),
                    figures.delayed(),
                    figures.dead(),
                    figures.bytes(),
                    versions.of(type),
                    !Story.isKeptFor(type));
        }
    }

    /**
     * A group of objects that programs, or the tasks of a job, share.
     *
     * @param name the name, or empty if the objects belong to a job
     * @param as the {@code Grid} method through which programs obtain it
     * @param objects the number of objects and arrays
     * @param bytes their total size
     * @param waits the number of threads that are waiting for a lock or a signal
     */
    public record Shared(String name, String as, int objects, long bytes, int waits) {
        static Shared of(Answer.Heap heap) {
            int colon = heap.name().indexOf(':');
            return new Shared(
                    heap.name().substring(colon + 1),
                    colon < 0 ? "" : heap.name().substring(0, colon),
                    heap.objects(),
                    heap.bytes(),
                    heap.waits());
        }
    }

    /**
     * A host that stores a replica of the space.
     *
     * @param name the name of the host
     * @param address the address at which other hosts reach it
     * @param role {@code leads}, {@code follows}, {@code catches up} or {@code lacks disk space}
     * @param votes whether it counts toward a majority, which a new host does not until it has caught up
     * @param silentMillis the time since its last response
     * @param diskFree free bytes on its disk, accurate to 1% of the disk size
     * @param diskSize the size of its disk, or 0 if unknown
     * @param shortage the sizes for which it has refused the leader's data, as a clause, or empty
     */
    public record Host(
            String name,
            String address,
            String role,
            boolean votes,
            long silentMillis,
            long diskFree,
            long diskSize,
            String shortage) {}
}
