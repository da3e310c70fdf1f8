package org.gridspace.local.memorymodel;

import java.util.UUID;
import org.gridspace.client.SpaceAddress;
import org.gridspace.grid.Grid;
import org.gridspace.local.PackageWeavingLoader;
import org.gridspace.local.memorymodel.interpreter.GridMaster;
import org.gridspace.local.memorymodel.program.Master;

/** Weaves the interpreter, as {@code gridspace run} weaves a program. */
final class ProgramLoader extends PackageWeavingLoader {
    /** @param process the loader of Gridspace's classes */
    ProgramLoader(ClassLoader process) {
        super(GridMaster.class.getPackageName(), process);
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
