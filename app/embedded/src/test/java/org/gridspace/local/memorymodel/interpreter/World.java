package org.gridspace.local.memorymodel.interpreter;

import java.io.Serializable;
import java.util.HashMap;
import java.util.Map;
import org.gridspace.local.memorymodel.interpreter.ObjectFactory.Blocker;
import org.gridspace.local.memorymodel.program.Kind;
import org.gridspace.local.memorymodel.program.Location;
import org.gridspace.local.memorymodel.program.Program;
import org.gridspace.local.memorymodel.program.Synchronizer;

/** A program with its shared objects and synchronizers, by their numbers. Tasks and subtasks capture all of it. */
record World(
        Program program, Map<Integer, Variables> stores, Map<Integer, Channel> channels, Map<Integer, Mutex> mutexes)
        implements Serializable {
    /** @param onlyNamed whether to leave out the objects of the job's heap, which a second master cannot reach */
    static World create(Program program, ObjectFactory objects, boolean onlyNamed) {
        var world = new World(program, new HashMap<>(), new HashMap<>(), new HashMap<>());
        for (int i = 0; i < program.namedStores().size(); i++) {
            boolean isNamed = program.namedStores().get(i);
            if (isNamed || !onlyNamed) {
                String name = isNamed ? program.seed() + " store " + i : null;
                Store store = objects.sharedObject(name, Store.class, Store::new);
                world.stores.put(i, new Variables(store, objects.atomicLong(isNamed ? name + " number" : null)));
            }
        }
        program.synchronizers().stream()
                .filter(each -> each.isNamed() || !onlyNamed)
                .forEach(each -> world.add(each, objects));
        return world;
    }

    private void add(Synchronizer wanted, ObjectFactory objects) {
        String name = program.nameOf(wanted);
        String heap = wanted.isNamed() ? name : null;
        if (wanted.isMutex()) {
            mutexes.put(wanted.id(), Mutex.of(wanted.kind(), objects, name, heap));
        }
        if (wanted.kind() == Kind.BARRIER) {
            Location location = wanted.action();
            Runnable action = location == null ? null : new BarrierAction(stores.get(location.store()), location);
            Action arrive = objects.barrier(heap, wanted.parties(), action);
            channels.put(wanted.id(), Channel.of(new Blocker(arrive, arrive)));
        } else if (!wanted.isMutex() || wanted.kind().isEntry()) {
            channels.put(wanted.id(), Channel.of(wanted.kind(), objects, name, heap));
        }
    }

    private record BarrierAction(Variables variables, Location location) implements Runnable, Serializable {
        @Override
        public void run() {
            variables.add(location.part(), variables.store().held(), 1);
        }
    }
}
