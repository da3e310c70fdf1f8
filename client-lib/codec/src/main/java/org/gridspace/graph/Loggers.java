package org.gridspace.graph;

import java.io.IOException;
import java.io.InvalidObjectException;
import org.jspecify.annotations.Nullable;

/**
 * Creates serializable replacements ({@link StandIn}) for loggers. The receiving process looks each logger up by name.
 * Stateless.
 */
final class Loggers {
    /** For each logging API: the logger type, the factory class and the factory method. */
    private static final String[][] KNOWN = {
        {"org.slf4j.Logger", "org.slf4j.LoggerFactory", "getLogger"},
        {"org.apache.logging.log4j.Logger", "org.apache.logging.log4j.LogManager", "getLogger"},
        {"org.apache.commons.logging.Log", "org.apache.commons.logging.LogFactory", "getLog"},
        {"java.util.logging.Logger", "java.util.logging.Logger", "getLogger"},
        {"java.lang.System$Logger", "java.lang.System", "getLogger"}
    };

    private Loggers() {}

    /** Returns the row of {@code KNOWN} that matches the class, or null if the class is not a logger. */
    static String @Nullable [] face(Class<?> type) {
        for (String[] known : KNOWN) {
            if (UnsendableTypes.isA(type, known[0])) {
                return known;
            }
        }
        return null;
    }

    /**
     * Returns a stand-in that resolves to the logger with the same name, or the logger itself if its name cannot be
     * determined.
     */
    static Object standIn(Object logger) {
        String[] known = face(logger.getClass());
        try {
            if (known == null) {
                return logger;
            }
            Class<?> face = Class.forName(known[0], false, logger.getClass().getClassLoader());
            Object name = face.getMethod("getName").invoke(logger);
            return new Logger(Class.forName(known[1], false, face.getClassLoader()), known[2], String.valueOf(name));
        } catch (ReflectiveOperationException e) {
            return logger;
        }
    }

    private static final class Logger extends StandIn {
        private final Class<?> source;
        private final String method;
        private final String name;

        Logger(Class<?> source, String method, String name) {
            this.source = source;
            this.method = method;
            this.name = name;
        }

        @Override
        void checkUntrusted(AllowedClasses allowed) throws IOException {
            boolean isFactory = false;
            for (String[] known : KNOWN) {
                isFactory |= known[1].equals(source.getName()) && known[2].equals(method);
            }
            if (!isFactory) {
                throw new InvalidObjectException(source.getName() + "." + method + " does not return a logger");
            }
            if (!isNamedAfterClass(allowed)) { // logging libraries keep every logger that they have created
                requireAccepted(allowed, source);
            }
        }

        private boolean isNamedAfterClass(AllowedClasses allowed) {
            try {
                return allowed.allowsLiteral(Class.forName(name, false, allowed.loader()));
            } catch (ClassNotFoundException e) {
                return false;
            }
        }

        @Override
        @Nullable
        Object original() throws IOException {
            try {
                return source.getMethod(method, String.class).invoke(null, name);
            } catch (ReflectiveOperationException e) {
                InvalidObjectException invalid = new InvalidObjectException("cannot obtain logger " + name);
                invalid.initCause(e);
                throw invalid;
            }
        }
    }
}
