package org.gridspace.admin.grid;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.gridspace.access.AccessRules;
import org.gridspace.common.LruMap;
import org.gridspace.disk.OwnFolders;
import org.gridspace.disk.PrivateFiles;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the spaces that a console expects to answer, so that one which no tracker lists any more is reported as down.
 * The durable ones are also kept in a file. Thread-safe.
 */
public final class KnownSpaces {
    private static final Logger LOG = System.getLogger(KnownSpaces.class.getName());
    private static final int MAX_SPACES = 4_096;

    private final @Nullable Path file;
    private final Map<String, Space> byName = new LruMap<>(MAX_SPACES); // guarded by this, as is the next field
    private Set<Space> saved = Set.of();

    /** @param rules the text of its access rules, which decide who may see and dismiss the space while it is down */
    record Space(String name, UUID id, boolean durable, String rules) {}

    private KnownSpaces(@Nullable Path file) {
        this.file = file;
    }

    /** Returns an empty list that ends with the process. */
    public static KnownSpaces inMemory() {
        return new KnownSpaces(null);
    }

    /**
     * Reads the list that an earlier console has left, if any.
     *
     * @param file a file in a folder that lies directly in the state folder
     */
    public static KnownSpaces in(Path file) {
        var known = new KnownSpaces(file);
        try {
            if (Files.exists(file)) {
                OwnFolders.create(file.resolveSibling(""));
                known.restore(new ObjectMapper().readValue(file.toFile(), Space[].class));
            }
        } catch (IOException | IllegalArgumentException e) {
            LOG.log(Level.WARNING, "Cannot read " + file + ", so spaces that are down now are not reported: " + e);
        }
        return known;
    }

    private synchronized void restore(Space @Nullable [] spaces) throws IOException {
        for (Space space : spaces == null ? new Space[0] : spaces) {
            if (space == null || space.name == null || space.id == null || space.rules == null) {
                throw new IOException("the description of a space is incomplete");
            }
            AccessRules.parse(space.rules);
            byName.put(space.name, space);
        }
        saved = Set.copyOf(byName.values());
    }

    synchronized List<String> names() {
        return List.copyOf(byName.keySet());
    }

    synchronized Optional<Space> named(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    /** Adds a space that has answered. It replaces one with its name, and itself under an earlier name. */
    synchronized void add(Space space) {
        if (!space.equals(byName.get(space.name))) {
            byName.values().removeIf(other -> other.id.equals(space.id));
            byName.put(space.name, space);
            save();
        }
    }

    synchronized void remove(String name) {
        if (byName.remove(name) != null) {
            save();
        }
    }

    private void save() {
        Set<Space> durable = byName.values().stream().filter(Space::durable).collect(Collectors.toSet());
        if (file == null || durable.equals(saved)) {
            return;
        }
        try {
            OwnFolders.create(file.resolveSibling(""));
            PrivateFiles.replace(file, new ObjectMapper().writeValueAsBytes(durable), "rw-------");
            saved = durable;
        } catch (IOException e) {
            LOG.log(Level.WARNING, "Cannot write " + file + ", so a restart of the console forgets its spaces: " + e);
        }
    }
}
