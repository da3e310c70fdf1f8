package org.gridspace.server.host;

import java.io.IOException;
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
import org.gridspace.server.engine.command.Level;
import org.gridspace.server.replication.disk.WholeFile;
import org.gridspace.server.transaction.KeptPlace;
import org.jspecify.annotations.Nullable;

/**
 * Which spaces a directory keeps, by name: a file {@code spaces} in it. Only used by the process that has the directory's lock.
 * Thread-safe.
 */
final class KeptSpaces {
    private static final String FILE = "spaces";
    private static final String OWN_ID = "own.id";
    private static final String OWN_NAME = "own.name";
    private static final String OWN_PORT = "own.port";
    private static final String BEGUN = "own.begun";
    private static final String GUEST = "guest.";
    /** The level of a space follows; without it, it's the first. */
    private static final String LEVEL = "level.";
    /** Where other transaction managers find a space's participants; the space's identity follows. */
    private static final String PARTICIPANTS = "participants.";
    /** What administrators have added to what the space is registered with; its identity follows. */
    private static final String ATTRIBUTES = "attributes.";
    /**
     * The own space's name, where a space has risen: the first release only looks at {@link #OWN_NAME}, and shows that when it isn't the name that it is
     * started with. So it's told there what it lacks, before it opens anything.
     */
    private static final String NAME = "name";

    private static final String TOO_OLD = ", which needs a newer release of Gridspace";

    private final Path directory;
    private final Properties known = new Properties();

    private KeptSpaces(Path directory) {
        this.directory = directory;
    }

    /** The host's own space. */
    record Own(UUID id, int port) {}

    /** Reads what is known. */
    static KeptSpaces in(Path directory) throws IOException {
        var kept = new KeptSpaces(directory);
        Path file = directory.resolve(FILE);
        try {
            kept.known.putAll(WholeFile.read(file));
        } catch (IllegalArgumentException e) {
            throw kept.damaged(e);
        }
        return kept;
    }

    /**
     * The own space, made now if there is none yet.
     *
     * @param destroyed whether the space of that identity is no more
     * @param isNew whether nothing is kept in the directory
     * @throws IOException if the directory is another space's, or doesn't say whose
     */
    synchronized Own own(String name, Predicate<UUID> destroyed, boolean isNew) throws IOException {
        requireLevels();
        if (known.containsKey(BEGUN)) {
            throw failed("a space was being restored, and that wasn't completed: begin anew with --restore");
        }
        String id = known.getProperty(OWN_ID);
        if (id == null && !isNew) {
            throw failed("it is missing or empty beside spaces that are kept. Nothing was changed: put it back");
        }
        if (id == null || destroyed.test(id(id))) {
            known.remove(PARTICIPANTS + id);
            known.remove(ATTRIBUTES + id);
            id = UUID.randomUUID().toString();
            known.setProperty(OWN_ID, id);
            name(name);
            write();
        }
        String keptName = ownName();
        if (!keptName.equals(name)) {
            throw new FileSystemException(
                    directory.toString(),
                    null,
                    "it keeps the space " + keptName + ", not " + name + ": each host needs a directory of its own");
        }
        try {
            return new Own(id(id), Integer.parseInt(known.getProperty(OWN_PORT, "0")));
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

    private void requireLevels() throws IOException {
        for (String space : levels()) {
            String level = known.getProperty(space);
            if (!level.matches("\\d{1,9}") || Integer.parseInt(level) > Level.NEWEST) {
                throw new FileSystemException(
                        directory.toString(),
                        null,
                        "space " + space.substring(LEVEL.length()) + " in it is at level " + level
                                + ", and this release of Gridspace knows levels " + Level.OLDEST + " to " + Level.NEWEST
                                + ": nothing was changed; start a newer one");
            }
        }
    }

    /**
     * Notes that a space is at a level that older releases can't follow.
     *
     * @return whether that is new
     */
    synchronized boolean risen(UUID space, int level) throws IOException {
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
     * A new own space, which counts from {@link #restored} on.
     *
     * @param destroyed whether the space of that identity is no more
     * @throws IOException if there is one already
     */
    synchronized Own begin(String name, Predicate<UUID> destroyed) throws IOException {
        requireLevels();
        String id = known.getProperty(OWN_ID);
        if (id != null && !known.containsKey(BEGUN) && !destroyed.test(id(id))) {
            throw new FileSystemException(
                    directory.toString(),
                    null,
                    "it keeps the space " + ownName()
                            + " already: leave --restore out to go on with that, or take another directory");
        }
        UUID begun = id == null || !known.containsKey(BEGUN) ? UUID.randomUUID() : id(id);
        known.setProperty(OWN_ID, begun.toString());
        name(name);
        known.setProperty(BEGUN, "");
        write();
        return new Own(begun, 0);
    }

    /** The space that was begun is there completely. */
    synchronized void restored() throws IOException {
        known.remove(BEGUN);
        write();
    }

    /** The spaces of which something is kept, by their identity: the own one first, if there is one. */
    synchronized Map<UUID, String> names() throws IOException {
        Map<UUID, String> names = new LinkedHashMap<>();
        String own = known.getProperty(OWN_ID);
        if (own != null) {
            names.put(id(own), ownName());
        }
        names.putAll(guests());
        return names;
    }

    private UUID id(String text) throws IOException {
        try {
            return UUID.fromString(text);
        } catch (IllegalArgumentException e) {
            throw damaged(e);
        }
    }

    private IOException damaged(IllegalArgumentException e) {
        IOException damaged = failed("it is damaged: " + e.getMessage());
        damaged.initCause(e);
        return damaged;
    }

    private IOException failed(String why) {
        return new FileSystemException(directory.resolve(FILE).toString(), null, why);
    }

    /** The own space's clients come to this port, the next time, too. */
    synchronized void ownPort(int port) throws IOException {
        if (!Integer.toString(port).equals(known.getProperty(OWN_PORT))) {
            known.setProperty(OWN_PORT, Integer.toString(port));
            write();
        }
    }

    /** Remembers where other transaction managers find this space. */
    KeptPlace participants(UUID space) {
        return kept(PARTICIPANTS + space);
    }

    /** Remembers what administrators have added to the attributes that this space is registered with. */
    Marks marks(UUID space) {
        KeptPlace place = kept(ATTRIBUTES + space);
        return new Marks(Objects.requireNonNullElse(place.kept(), ""), place::keep);
    }

    private KeptPlace kept(String key) {
        return new KeptPlace() {
            @Override
            public @Nullable String kept() {
                synchronized (KeptSpaces.this) {
                    return known.getProperty(key);
                }
            }

            @Override
            public void keep(String place) throws IOException {
                synchronized (KeptSpaces.this) {
                    known.setProperty(key, place);
                    write();
                }
            }
        };
    }

    /** Other hosts' spaces with their names. */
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
        WholeFile.write(directory, FILE, known);
    }
}
