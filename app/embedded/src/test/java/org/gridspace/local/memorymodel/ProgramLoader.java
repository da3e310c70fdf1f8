package org.gridspace.local.memorymodel;

import java.net.URL;
import java.util.UUID;
import org.gridspace.client.SpaceAddress;
import org.gridspace.grid.Grid;
import org.gridspace.local.memorymodel.interpreter.GridMaster;
import org.gridspace.local.memorymodel.program.Master;
import org.gridspace.weaving.WeavingLoader;

/** Weaves the interpreter, as {@code gridspace run} weaves a program. */
final class ProgramLoader extends WeavingLoader {
    private static final URL TEST_CLASSES =
            GridMaster.class.getProtectionDomain().getCodeSource().getLocation();

    /** @param process the loader of Gridspace's classes */
    ProgramLoader(ClassLoader process) {
        super(new URL[] {TEST_CLASSES}, process);
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith(GridMaster.class.getPackageName())) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
        }
    }

    Master master(Grid grid) throws ReflectiveOperationException {
        return (Master)
                loadClass(GridMaster.class.getName()).getConstructor(Grid.class).newInstance(grid);
    }

    Master master(SpaceAddress space) throws ReflectiveOperationException {
        return (Master) loadClass(GridMaster.class.getName())
                .getConstructor(String.class, int.class, UUID.class, String.class)
                .newInstance(space.host(), space.port(), space.spaceId(), space.name());
    }
}
