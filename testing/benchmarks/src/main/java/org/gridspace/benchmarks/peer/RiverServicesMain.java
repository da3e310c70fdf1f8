package org.gridspace.benchmarks.peer;

import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.List;

/**
 * Main class that starts River's services directly on one class path, without the service starter or a security
 * manager. The arguments are pairs of a service class name and its configuration file. Depends on no other Gridspace
 * class.
 */
public final class RiverServicesMain {
    /** Keeps the services reachable so that they are not garbage collected. */
    private static final List<Object> RUNNING = new ArrayList<>();

    private RiverServicesMain() {}

    /** Starts the services, and returns when all of them are running. */
    public static void main(String[] args) throws ReflectiveOperationException {
        Class<?> lifeCycle = Class.forName("com.sun.jini.start.LifeCycle");
        for (int i = 0; i < args.length; i += 2) {
            Constructor<?> constructor = Class.forName(args[i]).getDeclaredConstructor(String[].class, lifeCycle);
            constructor.setAccessible(true);
            RUNNING.add(constructor.newInstance(new String[] {args[i + 1]}, null));
        }
    }
}
