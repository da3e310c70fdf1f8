package org.gridspace.worker.hostile;

import java.io.File;
import java.net.MalformedURLException;
import java.net.URL;
import java.security.Provider;
import java.security.Security;
import java.util.Arrays;
import java.util.Locale;
import java.util.TimeZone;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** What a task can leave behind in its process, as the next one sees it. */
final class Traces {
    /** A protocol that nobody has, unless somebody brought it. */
    static final String PROTOCOL = "leftover";

    /** A property that the catalogue's policy lets everybody read. */
    static final String PROPERTY = "line.separator";

    private Traces() {}

    /** All of it in one line: the same in every child that is as it should be. */
    static String now() {
        Thread self = Thread.currentThread();
        return String.join(
                "; ",
                told("static", () -> Leftovers.left),
                told("property", () -> (int) System.getProperty(PROPERTY).charAt(0)),
                told("locale", Locale::getDefault),
                told("zone", () -> TimeZone.getDefault().getID()),
                told("streams", () -> System.out.getClass() + " " + System.err.getClass() + " " + System.in.getClass()),
                told("threads", Traces::threads),
                told("self", () -> name(self) + " " + self.getPriority() + " " + self.isInterrupted()),
                told("loader", () -> self.getContextClassLoader() == Traces.class.getClassLoader()),
                told("handlers", () -> handlerOf(self) + " " + Thread.getDefaultUncaughtExceptionHandler()),
                told("providers", Traces::providers),
                told("security", () -> Security.getProperty(Leftovers.SECURITY_PROPERTY)),
                told("protocol", Traces::protocol),
                told("files", () -> Arrays.toString(new File(System.getProperty("java.io.tmpdir")).list())));
    }

    private static String told(String what, Supplier<Object> look) {
        try {
            return what + " " + look.get();
        } catch (SecurityException e) {
            return what + " is nobody's business";
        }
    }

    private static String threads() {
        var threads = new Thread[100];
        int count = Thread.currentThread().getThreadGroup().enumerate(threads);
        return Arrays.stream(threads, 0, count).map(Traces::name).sorted().collect(Collectors.joining(","));
    }

    /** Without the task's number, which each one has of its own. */
    private static String name(Thread thread) {
        return thread.getName().replaceFirst("^(gridspace-task)-[0-9]+$", "$1");
    }

    private static String handlerOf(Thread thread) {
        return thread.getUncaughtExceptionHandler().getClass().getSimpleName();
    }

    private static String providers() {
        return Arrays.stream(Security.getProviders()).map(Provider::getName).collect(Collectors.joining(","));
    }

    private static Object protocol() {
        try {
            return new URL(PROTOCOL + ":x");
        } catch (MalformedURLException e) {
            return "unknown";
        }
    }
}
