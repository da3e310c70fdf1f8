package org.gridspace.discovery;

import com.sun.jini.reggie.AttributeForms;
import com.sun.jini.reggie.MarkingRegistrar;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.rmi.RemoteException;
import java.util.Base64;
import net.jini.core.entry.Entry;
import net.jini.lookup.entry.Name;

/**
 * What administrators have added to a member's own attributes, of whatever class: no object is made of it. Thread-safe.
 *
 * <p>It's kept for the member's next process. A space that another host leads from now on is still registered by the host before: that one's attributes go on then.
 */
public final class Marks {
    private static final Logger LOG = System.getLogger(Marks.class.getName());

    private static final Keeper NOWHERE = text -> {};

    private final Keeper keeper;
    private AttributeForms present;
    /** Until something is registered or changed here. */
    private boolean mayTakeOver;

    /** Keeps a line of text. */
    public interface Keeper {
        /** Keeps it for good, once this returns. */
        void keep(String text) throws IOException;
    }

    /**
     * Those of the member's last process.
     *
     * @param kept what was kept then; empty if nothing was
     */
    public Marks(String kept, Keeper keeper) {
        this.keeper = keeper;
        this.present = read(kept);
    }

    /** None yet; what is added lasts as long as the process. */
    public static Marks none() {
        return new Marks("", NOWHERE);
    }

    private static AttributeForms read(String kept) {
        if (!kept.isEmpty()) {
            try {
                return AttributeForms.of(Base64.getDecoder().decode(kept));
            } catch (IOException | IllegalArgumentException e) {
                LOG.log(Level.WARNING, "Attributes that administrators had added can't be read, and are left out", e);
            }
        }
        return AttributeForms.NONE;
    }

    synchronized AttributeForms now() {
        return present;
    }

    synchronized void set(AttributeForms marks) {
        mayTakeOver = false;
        if (marks.equals(present)) {
            return;
        }
        present = marks;
        try {
            keeper.keep(Base64.getEncoder().encodeToString(marks.bytes()));
        } catch (IOException e) {
            LOG.log(Level.WARNING, "Attributes that an administrator has changed last only until this process ends", e);
        }
    }

    /** For one standing with the trackers, which begins now. */
    synchronized MarkingRegistrar.Marks begin() {
        mayTakeOver = keeper != NOWHERE;
        return new MarkingRegistrar.Marks() {
            @Override
            public AttributeForms beginning(MarkingRegistrar.Before before) throws RemoteException {
                if (mayTakeOver()) {
                    takeOver(before.ask());
                }
                return Marks.this.now();
            }

            @Override
            public AttributeForms now() {
                return Marks.this.now();
            }
        };
    }

    private synchronized boolean mayTakeOver() {
        return mayTakeOver;
    }

    /** Takes what somebody else has registered, but for what is a member's own. */
    private synchronized void takeOver(AttributeForms registered) throws RemoteException {
        if (mayTakeOver && registered.has(Peer.class)) {
            Entry[] names = registered.plain(Peer.class).stream()
                    .map(peer -> new Name(peer.name))
                    .toArray(Entry[]::new);
            set(registered.without(AttributeForms.of(names), Peer.class));
        }
        mayTakeOver = false;
    }
}
