package org.gridspace.code;

import java.io.InputStream;
import java.io.ObjectInputFilter;
import java.security.Permission;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.gridspace.codec.JdkValues;
import org.gridspace.task.JobSpaceException;
import org.gridspace.task.SerializedOptional;
import org.gridspace.task.SubtaskFailed;
import org.gridspace.task.heap.BareObject;
import org.gridspace.task.heap.Cell;
import org.gridspace.task.heap.HeapFailure;
import org.gridspace.task.heap.SharedReference;
import org.gridspace.task.sync.GridAtomicLong;
import org.gridspace.task.sync.GridAtomicReference;
import org.gridspace.task.sync.GridCountDownLatch;
import org.gridspace.task.sync.GridCyclicBarrier;
import org.gridspace.task.sync.GridMap;
import org.gridspace.task.sync.GridQueue;
import org.gridspace.task.sync.GridReadWriteLock;
import org.gridspace.task.sync.GridSemaphore;
import org.jspecify.annotations.Nullable;

/**
 * What may come out of a worker's bytes: the JDK's values, as entries may have them, the program's own classes and those of which its tasks had objects with them, and what the library throws in tasks.
 * Everything else is refused before it is made. What stands for a shared object finds that by itself. For one result, confined to one thread.
 *
 * <p>A worker that lies can return any value of these classes, as it could return any wrong number; it can't reach other
 * classes of the master, and no lambdas either: the master might call one of its own with a stranger's arguments.
 */
public final class ResultFilter implements ObjectInputFilter {
    private static final int MAX_DEPTH = 1000;
    /** How long reading may take: this, and more for each byte. */
    private static final long FREE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final long NANOS_A_BYTE = 1_000;
    /** The table of a map has up to four places for a mapping of two bytes. */
    private static final long PLACES_A_BYTE = 4;

    private static final long FREE_PLACES = 1_024;
    /** What the library in the sandbox throws, so that programs can catch it. */
    private static final Set<Class<?>> FAILURES = Set.of(
            HeapFailure.class,
            HeapFailure.Reason.class,
            JobSpaceException.class,
            JobSpaceException.Happened.class,
            JobSpaceException.Reason.class,
            SubtaskFailed.class);

    /** What stands for others, and the classes of shared objects that aren't the program's. */
    private static final Set<Class<?>> OURS =
            Set.of(SharedReference.class, BareObject.class, Cell.class, SerializedOptional.class);

    /** Those by name, which may be in a shared object's field. */
    private static final Set<Class<?>> SYNCHRONIZERS = Set.of(
            GridAtomicLong.class,
            GridAtomicReference.class,
            GridCountDownLatch.class,
            GridCyclicBarrier.class,
            GridMap.class,
            GridQueue.class,
            GridReadWriteLock.class,
            GridReadWriteLock.ReadLock.class,
            GridReadWriteLock.WriteLock.class,
            GridSemaphore.class);

    private final Set<String> ownClasses;
    private final int length;
    private final ArrivingBytes bytes;
    private @Nullable Class<?> program;
    private final long startNanos = System.nanoTime();
    private @Nullable String refused;

    /** For as many bytes that are all there. */
    public ResultFilter(Set<String> ownClasses, int length) {
        this(ownClasses, length, new ArrivingBytes(InputStream.nullInputStream()));
    }

    /**
     * For a stream of so many bytes, which is read from now on.
     *
     * @param ownClasses binary names of the classes of the job
     * @param bytes the stream
     */
    public ResultFilter(Set<String> ownClasses, int length, ArrivingBytes bytes) {
        this.ownClasses = ownClasses;
        this.length = length;
        this.bytes = bytes;
    }

    /** Lets objects of a program in, by one of its classes. */
    public ResultFilter of(Class<?> its) {
        program = its;
        return this;
    }

    @Override
    public Status checkInput(FilterInfo info) {
        if (info.depth() > MAX_DEPTH) {
            refused = "objects nested more than " + MAX_DEPTH + " deep";
            return Status.REJECTED;
        }
        if (info.arrayLength() > FREE_PLACES + PLACES_A_BYTE * length) {
            refused = "an array of " + info.arrayLength() + " elements in " + length + " bytes";
            return Status.REJECTED;
        }
        if (isTooLong()) {
            return Status.REJECTED;
        }
        Class<?> found = info.serialClass();
        if (found == null) {
            return Status.UNDECIDED;
        }
        if (allows(found)) {
            return Status.ALLOWED;
        }
        refused = found.getName();
        return Status.REJECTED;
    }

    /** Whether reading takes longer than such a stream should, without the time in which nothing came. */
    public boolean isTooLong() {
        boolean isTooLong = System.nanoTime() - startNanos - bytes.waitedNanos() > FREE_NANOS + NANOS_A_BYTE * length;
        refused = isTooLong ? "the time that reading it takes" : refused;
        return isTooLong;
    }

    /** Whether there may be an object of this class, or an array of so many elements, if it is one. */
    public boolean allows(Class<?> found, int arrayLength) {
        boolean isAllowed = arrayLength <= FREE_PLACES + PLACES_A_BYTE * length && allows(found);
        refused = isAllowed ? refused : found.getName();
        return isAllowed;
    }

    /** What was refused, if anything was. */
    public Optional<String> refused() {
        return Optional.ofNullable(refused);
    }

    /** Whether there may be objects of this class, or of the class that an array is of. */
    boolean allows(Class<?> found) {
        Class<?> element = elementOf(found);
        if (element.isPrimitive()
                || OURS.contains(element)
                || SYNCHRONIZERS.contains(element)
                || FAILURES.contains(element)) {
            return true;
        }
        return element.getModule().isNamed() && isPlatform(element.getClassLoader())
                ? allowsOfPlatform(element)
                : ownClasses.contains(element.getName()) || program != null && TravelRules.isProgram(element, program);
    }

    private static Class<?> elementOf(Class<?> found) {
        Class<?> element = found;
        while (element.isArray()) {
            element = element.getComponentType();
        }
        return element;
    }

    private static boolean isPlatform(@Nullable ClassLoader loader) {
        return loader == null || loader == ClassLoader.getPlatformClassLoader();
    }

    private static boolean allowsOfPlatform(Class<?> element) {
        return JdkValues.isData(element)
                || Permission.class.isAssignableFrom(element) // part of an AccessControlException
                || element.isInterface(); // has no state; part of the descriptions of proxies, which are refused
    }
}
