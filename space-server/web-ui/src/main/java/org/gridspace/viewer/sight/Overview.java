package org.gridspace.viewer.sight;

import java.util.List;
import org.gridspace.insight.Answer;

/**
 * How a space is, at one moment: what the first page shows. Immutable.
 *
 * @param space its name
 * @param now the space's clock in milliseconds
 * @param last the highest number that an entry has had
 * @param alerts what is the matter, the worst first
 * @param figures how much there is and happens
 * @param classes what is in it, the most numerous first
 * @param shared what programs share, that at which most threads wait first
 * @param hosts who keeps it, the leader first; empty if it's in memory only
 * @param transactions those that have kept entries from others for a while, the oldest first
 * @param awayMillis for how long the space hasn't answered: what is shown is from before; 0 if it does
 */
public record Overview(
        String space,
        long now,
        long last,
        List<Alert> alerts,
        Figures figures,
        List<ClassFigures> classes,
        List<Shared> shared,
        List<Host> hosts,
        List<TransactionLine> transactions,
        long awayMillis) {
    /** Copies the lists. */
    public Overview {
        transactions = List.copyOf(transactions);
        alerts = List.copyOf(alerts);
        classes = List.copyOf(classes);
        shared = List.copyOf(shared);
        hosts = List.copyOf(hosts);
    }

    /**
     * Something that somebody should know.
     *
     * @param level {@code bad} or {@code warn}
     * @param says what is the matter
     * @param more what follows from it
     * @param to the page that shows it, such as {@code waits/17}; maybe empty
     */
    public record Alert(String level, String says, String more, String to) {}

    /**
     * How much there is, and how much happens in a second.
     *
     * @param entries how many entries there are
     * @param bytes how many bytes their fields have
     * @param written how many are written in a second
     * @param taken how many are taken
     * @param read how many are read
     * @param ratesUntil up to which moment of the space's clock these three are; looks in quick succession have the same
     * @param heapUsed what lives in the heap of the host that leads
     * @param heapMost above which it refuses writes
     * @param diskFree what is free where the space is kept
     * @param diskSize how much there is altogether; 0 if it's in memory only
     * @param clients open sessions
     * @param waits requests that wait
     * @param hopeless how many of those can't be served as things are
     * @param doubtful how many may wait in vain: the hopeless ones, and those that weren't looked at, or only in part
     * @param transactions those that haven't ended
     * @param locks those that somebody holds or waits for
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
            int clients,
            int waits,
            int hopeless,
            int doubtful,
            int transactions,
            int locks) {}

    /**
     * What there is of one class.
     *
     * @param type its type's number
     * @param name its simple name
     * @param className its binary name
     * @param entries how many entries there are
     * @param held how many of these a transaction keeps from others
     * @param bytes how many bytes their fields have
     * @param written how many are written in a second
     * @param taken how many are taken in a second
     * @param version what tells it from others of the same name: fields that these don't have; empty if there are none
     */
    public record ClassFigures(
            int type,
            String name,
            String className,
            long entries,
            long held,
            long bytes,
            double written,
            double taken,
            String version) {}

    /**
     * Something that programs, or the tasks of a job, share.
     *
     * @param name its name; empty if it belongs to a job
     * @param as by which method of {@code Grid} programs have it
     * @param objects how many objects and arrays there are in it
     * @param bytes how many bytes it has
     * @param waits how many threads wait for their turn, or for a signal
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
     * A host that keeps the space.
     *
     * @param name what it's called
     * @param address where other hosts reach it
     * @param role {@code leads}, {@code follows} or {@code catches up}
     * @param silentMillis for how long nothing has been heard of it
     * @param diskFree bytes that are free where it keeps the space, to a hundredth of the whole
     * @param diskSize how many there are altogether; 0 if that isn't known
     */
    public record Host(String name, String address, String role, long silentMillis, long diskFree, long diskSize) {}
}
