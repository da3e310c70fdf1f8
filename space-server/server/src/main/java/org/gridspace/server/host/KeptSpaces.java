package org.gridspace.server.host;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.UUID;
import java.util.function.Predicate;
import org.gridspace.discovery.Marks;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.replication.disk.AtomicPropertiesFile;
import org.gridspace.server.transaction.ParticipantAddressStore;
import org.jspecify.annotations.Nullable;

/**
 * Records the IDs and names of the spaces stored in a data directory, in the file {@code spaces}. Used only by the
 * process that holds the directory's lock. Thread-safe.
 */
final class KeptSpaces {
    private static final Logger LOG = System.getLogger(KeptSpaces.class.getName());
    private static final String FILE = "spaces";
    private static final String OWN_ID = "own.id";
    private static final String OWN_NAME = "own.name";
    private static final String OWN_PORT = "own.port";
    /** Key for the client port while a program or a host that is alone serves the space. Another host uses its own port, and may rename the space. */
    private static final String PROGRAM_PORT = "own.program-port";

    private static final String RESTORE_IN_PROGRESS = "own.begun";
    private static final String GUEST = "guest.";
    /** Key prefix, followed by the space ID, for a space's feature level. A missing key means level 1. */
    private static final String LEVEL = "level.";
    /**
     * Key prefix, followed by the space ID, for the address at which external transaction managers reach a space's
     * participants.
     */
    private static final String PARTICIPANTS = "participants.";
    /** Key prefix, followed by the space ID, for the lookup attributes that administrators have added. */
    private static final String ATTRIBUTES = "attributes.";
    /**
     * Key for the name of the host's own space once any space has been raised above level 1. The first release reads
     * only {@link #OWN_NAME}, and refuses to start and prints that value if it differs from the requested name. That
     * key then holds the name plus a hint to upgrade, so the first release exits without opening any data.
     */
    private static final String NAME = "name";

    private static final String TOO_OLD = ", which needs a newer release of Gridspace";

    private final Path directory;
    private final Properties known = new Properties();

    private KeptSpaces(Path directory) {
        this.directory = directory;
    }

    /** The ID and last client port of the host's own space. */
    record OwnSpace(UUID id, int port) {}

    /** Tests the stored name of a space. */
    interface NameTest {
        boolean test(UUID space, String name) throws IOException;
    }

    /** Reads the file from a data directory. */
    static KeptSpaces in(Path directory) throws IOException {
        var kept = new KeptSpaces(directory);
        Path file = directory.resolve(FILE);
        try {
            kept.known.putAll(AtomicPropertiesFile.read(file));
        } catch (IllegalArgumentException e) {
            throw kept.damaged(e);
        }
        return kept;
    }

    /**
     * Returns the host's own space, creating it if there is none. The name may differ from the stored one if the space has
     * never been served, if a program has served it last, or if the stored name is provisional; see {@link #rename}.
     *
     * @param destroyed tests whether the space with a given ID has been destroyed
     * @param isNew whether the directory contains no space data
     * @throws IOException if the directory belongs to another space, or its owner is not recorded
     */
    synchronized OwnSpace own(String name, Predicate<UUID> destroyed, boolean isNew, NameTest isProvisional)
            throws IOException {
        UUID id = ownId(name, destroyed, isNew);
        boolean isUnnamed = isNew && !known.containsKey(OWN_PORT) || known.containsKey(PROGRAM_PORT);
        if (!ownName().equals(name) && !isUnnamed && !isProvisional.test(id, ownName())) {
            throw new FileSystemException(
                    directory.toString(),
                    null,
                    "the directory stores the space " + ownName() + ", not " + name
                            + "; keep the stored name, or choose an empty data directory");
        }
        return new OwnSpace(id, port(OWN_PORT));
    }

    /** Stores the name that {@link #own} has accepted. Called after the search for another space of that name. */
    synchronized void rename(String name) throws IOException {
        if (known.remove(PROGRAM_PORT) != null || !ownName().equals(name)) {
            LOG.log(Level.INFO, "the space " + ownName() + " in " + directory + " is now served as " + name);
            name(name);
            write();
        }
    }

    /** Like {@link #own}, for a program. It serves the space under its own name, whichever name is stored. */
    synchronized OwnSpace ofProgram(String name, Predicate<UUID> destroyed, boolean isNew) throws IOException {
        return new OwnSpace(ownId(name, destroyed, isNew), port(PROGRAM_PORT));
    }

    private UUID ownId(String name, Predicate<UUID> destroyed, boolean isNew) throws IOException {
        requireSupportedLevels();
        if (known.containsKey(RESTORE_IN_PROGRESS)) {
            throw failed("an earlier restore into this directory did not finish; start again with --restore");
        }
        String id = known.getProperty(OWN_ID);
        if (id == null && !isNew) {
            throw failed("the file is missing or empty, but the directory contains space"
                    + " data. Nothing was changed; restore the file");
        }
        if (id == null || destroyed.test(id(id))) {
            known.remove(PARTICIPANTS + id);
            known.remove(ATTRIBUTES + id);
            id = UUID.randomUUID().toString();
            known.setProperty(OWN_ID, id);
            name(name);
            write();
        }
        return id(id);
    }

    private int port(String key) throws IOException {
        try {
            return Integer.parseInt(known.getProperty(key, "0"));
        } catch (NumberFormatException e) {
            throw damaged(e);
        }
    }

    private String ownName() {
        return known.getProperty(NAME, known.getProperty(OWN_NAME, ""));
    }

    private void name(String name) {
        if (levels().isEmpty()) {
            known.setProperty(OWN_NAME, name);
        } else {
            known.setProperty(NAME, name);
            known.setProperty(OWN_NAME, name + TOO_OLD);
        }
    }

    private List<String> levels() {
        return known.stringPropertyNames().stream()
                .filter(key -> key.startsWith(LEVEL))
                .toList();
    }

    private void requireSupportedLevels() throws IOException {
        for (String space : levels()) {
            String level = known.getProperty(space);
            if (!level.matches("\\d{1,9}") || Integer.parseInt(level) > FeatureLevel.NEWEST) {
                throw new FileSystemException(
                        directory.toString(),
                        null,
                        "space " + space.substring(LEVEL.length()) + " in this directory requires feature level "
                                + level + ", but this release of Gridspace supports levels " + FeatureLevel.OLDEST
                                + " to " + FeatureLevel.NEWEST + ". Nothing was changed; use a newer release");
            }
        }
    }

    /**
     * Records that a space has reached a feature level that older releases do not support.
     *
     * @return whether the recorded level changed
     */
    synchronized boolean recordLevel(UUID space, int level) throws IOException {
        String before = known.getProperty(LEVEL + space);
        if (Integer.toString(level).equals(before)) {
            return false;
        }
        String name = ownName();
        known.setProperty(LEVEL + space, Integer.toString(level));
        name(name);
        write();
        return true;
    }

    /**
     * Starts restoring the host's own space. The space becomes valid when {@link #restored} is called.
     *
     * @param destroyed tests whether the space with a given ID has been destroyed
     * @param isNew whether the directory contains no space data
     * @throws IOException if the host already has its own space, and has served it
     */
    synchronized OwnSpace begin(String name, Predicate<UUID> destroyed, boolean isNew) throws IOException {
        requireSupportedLevels();
        String id = known.getProperty(OWN_ID);
        boolean wasServed = !isNew || known.containsKey(OWN_PORT) || known.containsKey(PROGRAM_PORT);
        if (id != null && wasServed && !known.containsKey(RESTORE_IN_PROGRESS) && !destroyed.test(id(id))) {
            throw new FileSystemException(
                    directory.toString(),
                    null,
                    "the directory already stores the space " + ownName()
                            + "; omit --restore to use that space, or choose another directory");
        }
        UUID begun = id == null || !known.containsKey(RESTORE_IN_PROGRESS) ? UUID.randomUUID() : id(id);
        known.setProperty(OWN_ID, begun.toString());
        name(name);
        known.setProperty(RESTORE_IN_PROGRESS, "");
        write();
        return new OwnSpace(begun, 0);
    }

    /** Records that the restore has finished. */
    synchronized void restored() throws IOException {
        known.remove(RESTORE_IN_PROGRESS);
        write();
    }

    /** Returns the names of all stored spaces by ID, starting with the host's own space if there is one. */
    synchronized Map<UUID, String> names() throws IOException {
        Map<UUID, String> names = new LinkedHashMap<>();
        UUID own = storedOwnId();
        if (own != null) {
            names.put(own, ownName());
        }
        names.putAll(guests());
        return names;
    }

    /** Returns the ID of the host's own space, or null if there is none yet. */
    synchronized @Nullable UUID storedOwnId() throws IOException {
        String own = known.getProperty(OWN_ID);
        return own == null ? null : id(own);
    }

    private UUID id(String text) throws IOException {
        try {
            return UUID.fromString(text);
        } catch (IllegalArgumentException e) {
            throw damaged(e);
        }
    }

    private IOException damaged(IllegalArgumentException e) {
        IOException damaged = failed("the file is damaged: " + e.getMessage());
        damaged.initCause(e);
        return damaged;
    }

    private IOException failed(String why) {
        return new FileSystemException(directory.resolve(FILE).toString(), null, why);
    }

    /** Records the client port of the host's own space, so that it is reused after a restart. */
    synchronized void ownPort(int port, boolean isProgram) throws IOException {
        String key = isProgram ? PROGRAM_PORT : OWN_PORT;
        if (!Integer.toString(port).equals(known.getProperty(key))) {
            known.setProperty(key, Integer.toString(port));
            write();
        }
    }

    /** Returns the store for the address at which external transaction managers reach this space. */
    ParticipantAddressStore participants(UUID space) {
        return kept(PARTICIPANTS + space);
    }

    /** Returns the store for the lookup attributes that administrators have added to this space. */
    Marks marks(UUID space) {
        ParticipantAddressStore place = kept(ATTRIBUTES + space);
        return new Marks(Objects.requireNonNullElse(place.load(), ""), place::save);
    }

    private ParticipantAddressStore kept(String key) {
        return new ParticipantAddressStore() {
            @Override
            public @Nullable String load() {
                synchronized (KeptSpaces.this) {
                    return known.getProperty(key);
                }
            }

            @Override
            public void save(String place) throws IOException {
                synchronized (KeptSpaces.this) {
                    known.setProperty(key, place);
                    write();
                }
            }
        };
    }

    /** Returns the names, by ID, of the other hosts' spaces that are replicated here. */
    synchronized Map<UUID, String> guests() {
        Map<UUID, String> guests = new HashMap<>();
        for (String key : known.stringPropertyNames()) {
            if (key.startsWith(GUEST)) {
                guests.put(UUID.fromString(key.substring(GUEST.length())), known.getProperty(key));
            }
        }
        return guests;
    }

    synchronized void addGuest(UUID id, String name) throws IOException {
        known.setProperty(GUEST + id, name);
        write();
    }

    synchronized void removeGuest(UUID id) throws IOException {
        known.remove(GUEST + id);
        known.remove(LEVEL + id);
        known.remove(PARTICIPANTS + id);
        known.remove(ATTRIBUTES + id);
        write();
    }

    private void write() throws IOException {
        Files.createDirectories(directory);
        AtomicPropertiesFile.write(directory, FILE, known);
    }
}
