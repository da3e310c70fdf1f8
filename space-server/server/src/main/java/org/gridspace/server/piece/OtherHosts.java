package org.gridspace.server.piece;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.gridspace.client.session.Endpoint;
import org.gridspace.client.session.PieceLine;
import org.jspecify.annotations.Nullable;

/** The other hosts that keep a space, for one connection of a client: what it says about pieces is said to them, too. Thread-safe. */
final class OtherHosts implements AutoCloseable {
    private static final Logger LOG = System.getLogger(OtherHosts.class.getName());
    /** Half of the time after which a host hangs up. */
    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final Supplier<List<Endpoint>> places;
    private final Absentees absentees;
    private final Opening opening;
    private final LongSupplier nanoTime;
    private final Map<Endpoint, Used> lines = new HashMap<>();

    private record Used(PieceLine line, long atNanos) {}

    /**
     * Nobody is spoken to yet.
     *
     * @param places where they are
     * @param absentees those of them that are out of reach
     * @param opening connects to one
     * @param nanoTime as {@link System#nanoTime}
     */
    OtherHosts(Supplier<List<Endpoint>> places, Absentees absentees, Opening opening, LongSupplier nanoTime) {
        this.places = places;
        this.absentees = absentees;
        this.opening = opening;
        this.nanoTime = nanoTime;
    }

    /** Connects to a host. */
    @FunctionalInterface
    interface Opening {
        PieceLine to(Endpoint place) throws IOException;
    }

    /** Something to be said to another host. */
    @FunctionalInterface
    interface Saying<T> {
        T to(PieceLine host) throws IOException;
    }

    /** What came of it. @param unheard those that are out of reach: they get what they lack when they're asked for it */
    record Heard<T>(List<T> answers, List<Endpoint> unheard) {}

    /** Says something to each that can be reached, again if a line turns out to be broken. One that refuses, as its disk is full, stays without. */
    <T> Heard<T> tell(Saying<T> saying) {
        return tell(saying, true, answer -> false);
    }

    /** As {@link #tell}, of something that must not be heard twice. */
    <T> Heard<T> tellOnce(Saying<T> saying) {
        return tell(saying, false, answer -> false);
    }

    /** As {@link #tell}, until one gives a good answer, which is the last. */
    <T> Heard<T> ask(Saying<T> saying, Predicate<T> isGood) {
        return tell(saying, true, isGood);
    }

    private synchronized <T> Heard<T> tell(Saying<T> saying, boolean mayRepeat, Predicate<T> isEnough) {
        var heard = new Heard<T>(new ArrayList<>(), new ArrayList<>());
        for (Endpoint place : places.get()) {
            if (!absentees.mayTry(place)) {
                heard.unheard.add(place);
                continue;
            }
            try {
                Optional<T> answer = say(place, saying, mayRepeat);
                absentees.came(place);
                answer.ifPresentOrElse(heard.answers::add, () -> heard.unheard.add(place));
                if (answer.filter(isEnough).isPresent()) {
                    return heard;
                }
            } catch (PieceLine.Refused e) {
                absentees.came(place);
                LOG.log(Level.DEBUG, String.valueOf(e.getMessage()));
            } catch (IOException e) {
                heard.unheard.add(place);
                if (absentees.left(place)) {
                    LOG.log(Level.INFO, place + " hears of no pieces for now: " + e.toString());
                }
            }
        }
        return heard;
    }

    /** Its answer; nothing if the line has broken, there is a new one, and this can't be repeated. */
    private <T> Optional<T> say(Endpoint place, Saying<T> saying, boolean mayRepeat) throws IOException {
        PieceLine known = known(place);
        if (known != null) {
            try {
                return Optional.of(say(place, known, saying));
            } catch (PieceLine.Refused | SocketTimeoutException e) {
                throw e; // who is silent on one line is so on another
            } catch (IOException e) {
                LOG.log(Level.DEBUG, "the line to " + place + " has broken: " + e.toString());
            }
        }
        PieceLine fresh = opening.to(place);
        if (known == null || mayRepeat) {
            return Optional.of(say(place, fresh, saying));
        }
        lines.put(place, new Used(fresh, nanoTime.getAsLong()));
        return Optional.empty();
    }

    /** The line to it, unless it may have hung up since. */
    private @Nullable PieceLine known(Endpoint place) {
        Used used = lines.get(place);
        if (used != null && nanoTime.getAsLong() - used.atNanos > FRESH_NANOS) {
            lines.remove(place);
            used.line.close();
            return null;
        }
        return used == null ? null : used.line;
    }

    private <T> T say(Endpoint place, PieceLine line, Saying<T> saying) throws IOException {
        boolean isGood = false;
        try {
            T answer = saying.to(line);
            isGood = true;
            return answer;
        } catch (PieceLine.Refused e) {
            isGood = line.isQuiet();
            throw e;
        } finally {
            if (isGood) {
                lines.put(place, new Used(line, nanoTime.getAsLong()));
            } else {
                lines.remove(place);
                line.close();
            }
        }
    }

    @Override
    public synchronized void close() {
        lines.values().forEach(used -> used.line.close());
        lines.clear();
    }
}
