package org.gridspace.local;

import java.nio.file.Path;
import java.util.List;
import org.gridspace.annotation.Internal;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.grid.LocalOptions;
import org.gridspace.grid.launch.LaunchSettings;
import org.gridspace.grid.launch.LaunchSettings.Key;
import org.jspecify.annotations.Nullable;

/** The access for tasks, and the data folder, that the command line gives to every grid that its program starts. Thread-safe. */
@Internal
public final class CommandLineAccess {
    private static volatile @Nullable CommandLineAccess current;

    private final List<Path> read;
    private final List<Path> write;
    private final boolean isUnconfined;
    private final boolean hasPrograms;
    private volatile @Nullable Path data;
    private volatile boolean wasUsed;
    private volatile Runnable onLocalGrid = () -> {};

    private CommandLineAccess(List<Path> read, List<Path> write, boolean isUnconfined, boolean hasPrograms) {
        this.read = List.copyOf(read);
        this.write = List.copyOf(write);
        this.isUnconfined = isUnconfined;
        this.hasPrograms = hasPrograms;
    }

    /** Adds the access to the options of all grids that this process starts from now on. */
    public static CommandLineAccess install(
            List<Path> read, List<Path> write, boolean isUnconfined, boolean hasPrograms) {
        var access = new CommandLineAccess(read, write, isUnconfined, hasPrograms);
        current = access;
        return access;
    }

    /** Returns whether any access was given that no grid has used. */
    public boolean isUnused() {
        return !wasUsed && (isUnconfined || hasPrograms || !read.isEmpty() || !write.isEmpty());
    }

    /** Makes local grids keep their space in a folder. */
    public void storeIn(Path folder) {
        data = folder;
    }

    /** Returns whether a folder was given that no grid has used. */
    public boolean isFolderUnused() {
        return data != null && !wasUsed;
    }

    /** Sets an action that runs when the program starts a grid on this machine. */
    public void onLocalGrid(Runnable action) {
        onLocalGrid = action;
    }

    static LaunchSettings addTo(LaunchSettings settings) {
        CommandLineAccess access = current;
        if (access != null && access.data != null) {
            throw new GridUnavailable("Grid.launch cannot keep its space on disk; omit --data, or use Grid.local");
        } else if (access == null || settings.has(Key.POLICY)) {
            return settings;
        }
        access.wasUsed = true;
        LaunchSettings more = settings.plus(Key.READ, access.read).plus(Key.WRITE, access.write);
        more = access.isUnconfined ? more.with(Key.UNCONFINED, true) : more;
        return access.hasPrograms ? more.with(Key.PROGRAMS, true) : more;
    }

    static LocalOptions addTo(LocalOptions options) {
        CommandLineAccess access = current;
        if (access == null) {
            return options;
        }
        access.wasUsed = true;
        access.onLocalGrid.run();
        LocalOptions.Builder more = options.toBuilder(options.jvmOptions());
        access.read.forEach(more::read);
        access.write.forEach(more::write);
        if (access.isUnconfined) {
            more.unconfined();
        }
        if (access.hasPrograms) {
            more.programs();
        }
        if (access.data != null) {
            more.data(access.data);
        }
        return more.build();
    }
}
