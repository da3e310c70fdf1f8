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
 * Stores the attributes that administrators have added to a member's registration. The attributes may be of any class
 * and are never deserialized. Thread-safe.
 *
 * <p>The attributes are persisted, so they survive a restart of the member. When a new host becomes the leader of a
 * space, the registration of the previous leader still exists, and the new leader takes over its attributes.
 */
public final class Marks {
    private static final Logger LOG = System.getLogger(Marks.class.getName());

    private static final Keeper NO_STORAGE = text -> {};

    private final Keeper keeper;
    private AttributeForms present;
    /**
     * Whether the attributes of an existing registration may be taken over. True until this process registers or
     * changes attributes.
     */
    private boolean mayTakeOver;

    /** Persists the attributes as one line of text. */
    public interface Keeper {
        /** Stores the text durably before returning. */
        void keep(String text) throws IOException;
    }

    /**
     * Restores the attributes of the member's previous process.
     *
     * @param kept the text that was stored, or an empty string if there is none
     * @param keeper persists later changes
     */
    public Marks(String kept, Keeper keeper) {
        this.keeper = keeper;
        this.present = read(kept);
    }

    /** Returns an empty set of attributes that is not persisted. */
    public static Marks none() {
        return new Marks("", NO_STORAGE);
    }

    private static AttributeForms read(String kept) {
        if (!kept.isEmpty()) {
            try {
                return AttributeForms.of(Base64.getDecoder().decode(kept));
            } catch (IOException | IllegalArgumentException e) {
                LOG.log(
                        Level.WARNING,
                        "Cannot read the stored attributes that administrators added; registering without them",
                        e);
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
            LOG.log(
                    Level.WARNING,
                    "Cannot save the attributes that an administrator changed; the"
                            + " change will be lost when this process exits",
                    e);
        }
    }

    /** Returns the source of attributes for a new registration with the trackers. */
    synchronized MarkingRegistrar.Marks begin() {
        mayTakeOver = keeper != NO_STORAGE;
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

    /** Takes over the attributes that another process has registered, except for the member's built-in attributes. */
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
