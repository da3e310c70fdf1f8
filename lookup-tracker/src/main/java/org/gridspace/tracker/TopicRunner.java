package org.gridspace.tracker;

import com.sun.jini.reggie.EmbeddedRegistrar;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.rmi.RemoteException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import net.jini.core.lookup.ServiceID;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.Peer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the {@link MemberView} in step with the lookup service, and runs the {@linkplain Topic topics}. Reading a
 * registration may wait for the lookup service's log, so another thread does that. Everything else is confined to the
 * port's thread.
 */
final class TopicRunner {
    private static final Logger LOG = System.getLogger(TopicRunner.class.getName());

    private final TrackerThreads threads;
    private final EmbeddedRegistrar reggie;
    private final MemberView view = new MemberView();
    private final Map<String, Topic> topics;
    private final Set<ServiceID> unread = ConcurrentHashMap.newKeySet();

    /** The member that each registration describes. A plain Jini client may use different IDs for the two. */
    private final Map<ServiceID, UUID> memberIds = new HashMap<>();

    private @Nullable Future<?> timer;
    private boolean isRunDue;

    TopicRunner(TrackerThreads threads, EmbeddedRegistrar reggie, Function<MemberView, Map<String, Topic>> topics) {
        this.threads = threads;
        this.reggie = reggie;
        this.topics = Map.copyOf(topics.apply(view));
    }

    /** Notes that a registration may have changed. Thread-safe, and does not block. */
    void changed(ServiceID id) {
        if (unread.add(id)) {
            threads.changes.execute(() -> read(id));
        }
    }

    private void read(ServiceID id) {
        unread.remove(id);
        try {
            FoundMember member = null;
            for (var item : reggie.items(id)) {
                member = item.texts(new Peer()).stream()
                        .map(FoundMember::of)
                        .flatMap(Optional::stream)
                        .findFirst()
                        .orElse(null);
            }
            FoundMember found = member;
            threads.onLoop(() -> apply(id, found));
        } catch (RemoteException | RuntimeException e) {
            LOG.log(Level.DEBUG, "Cannot read a changed registration; subscribers are not told of the change", e);
        }
    }

    private void apply(ServiceID id, @Nullable FoundMember member) {
        UUID now = member == null ? null : member.info().id();
        UUID before = now == null ? memberIds.remove(id) : memberIds.put(id, now);
        if (before != null && !before.equals(now) && !memberIds.containsValue(before)) {
            guard(() -> view.remove(before));
        }
        if (member != null) {
            guard(() -> view.put(member));
        }
        runDueSoon();
    }

    /** Runs a task on the port's thread once the view contains all changes that the lookup service has made so far. */
    void afterKnownChanges(Runnable task) {
        threads.changes.execute(() -> threads.onLoop(task));
    }

    /** Runs a task on the port's thread after those that are already waiting. */
    void later(Runnable task) {
        threads.onLoop(task);
    }

    /**
     * Returns a topic.
     *
     * @throws IllegalArgumentException if there is none with that name
     */
    Topic named(String name) {
        Topic topic = topics.get(name);
        if (topic == null) {
            throw new IllegalArgumentException("the tracker does not have this topic; upgrade the tracker");
        }
        return topic;
    }

    /** Lets the topics do their work once, after the tasks that are already waiting. */
    void runDueSoon() {
        if (!isRunDue) {
            isRunDue = true;
            later(this::runDue);
        }
    }

    private void runDue() {
        isRunDue = false;
        long millis = Topic.NEVER;
        for (Topic topic : topics.values()) {
            try {
                millis = Math.min(millis, topic.runDue());
            } catch (RuntimeException e) {
                logFailure(e);
            }
        }
        if (timer != null) {
            timer.cancel(false);
        }
        timer = millis == Topic.NEVER
                ? null
                : threads.loop.schedule(this::runDueSoon, Math.max(1, millis), TimeUnit.MILLISECONDS);
    }

    /** Runs code of a topic whose failure nobody else can be told of. */
    static void guard(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException e) {
            logFailure(e);
        }
    }

    /** Returns what to tell a member whose request a topic has not served. */
    static String reason(RuntimeException failure) {
        if (failure instanceof IllegalArgumentException) {
            return String.valueOf(failure.getMessage());
        }
        logFailure(failure);
        return "the topic has failed; see the tracker's log";
    }

    private static void logFailure(RuntimeException failure) {
        LOG.log(Level.WARNING, "A topic of the tracker has failed; its subscribers may miss a change", failure);
    }
}
