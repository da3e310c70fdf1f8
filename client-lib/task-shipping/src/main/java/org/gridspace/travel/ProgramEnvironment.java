package org.gridspace.travel;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.security.Provider;
import java.security.Security;
import java.util.Base64;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TimeZone;
import java.util.TreeMap;
import org.gridspace.graph.ClassLayout;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.graph.WriteHooks;

/**
 * Captures and parses the process-wide settings that tasks inherit from their program: time zone, locales, charset,
 * security providers and the program's own system properties. The format has one name and value per line. Stateless.
 */
public final class ProgramEnvironment {
    /** The resource with the system properties that only trusted workers receive, in the format of {@link #write}. */
    public static final String PROPERTIES_FILE = "META-INF/gridspace/properties";

    /** The resource with the environment variables that a job sends, in the format of {@link #write}. */
    public static final String VARIABLES_FILE = "META-INF/gridspace/variables";

    /** In {@link #VARIABLES_FILE}, a name that no variable has, for the {@link WithheldNames} of the program's others. */
    public static final String OTHER_VARIABLES = "=";

    /** The name of the setting that holds the {@link WithheldNames} of the properties that a task is sent without. */
    public static final String WITHHELD = "withheld";

    /**
     * The resource with the status of assertions, in the format of {@link #write}. A name is {@link #ALL_CLASSES}, a
     * package followed by {@link #SUBPACKAGES}, or a class. A value is {@code true} or {@code false}.
     */
    public static final String ASSERTIONS_FILE = "META-INF/gridspace/assertions";

    /** See {@link #ASSERTIONS_FILE}. */
    public static final String ALL_CLASSES = "*";

    /** See {@link #ASSERTIONS_FILE}. */
    public static final String SUBPACKAGES = "...";

    /** The start of the warning about a setting of the program that a task runs without. */
    public static final String NOT_APPLIED = "Gridspace cannot give tasks the program's ";

    /** The start of the warning that the sandbox has kept a task from a file or an address, or has shortened a lease. */
    public static final String SANDBOX_NOTICE = "Gridspace's sandbox ";

    /** Marks a time zone or locale that its name does not identify. The object follows, serialized and in Base64. */
    public static final String OBJECT = "=";

    /**
     * The properties that describe this process or machine, or refer to its files, and would be wrong on a worker. Each
     * name also covers the names that extend it after a dot.
     */
    private static final String PROCESS_SPECIFIC = " awt.toolkit basedir file.encoding file.separator gridspace"
            + " java.awt java.class java.compiler java.fullversion java.home java.io.tmpdir java.library.path"
            + " java.protocol.handler.pkgs java.rmi java.runtime java.security java.specification"
            + " java.system.class.loader java.util.logging java.util.prefs java.vendor java.version java.vm"
            + " jdk.attach jdk.boot jdk.debug jdk.extensions jdk.internal jdk.jfr jdk.lang.Process jdk.launcher"
            + " jdk.management jdk.module jdk.net.hosts.file jdk.net.unixdomain jdk.serialFilter"
            + " jdk.serialFilterFactory jdk.vendor line.separator localRepository native.encoding os.arch os.name"
            + " os.version path.separator stderr.encoding stdin.encoding stdout.encoding sun.arch sun.awt sun.boot"
            + " sun.cds sun.cpu sun.desktop sun.font sun.io sun.java sun.java2d sun.jnu sun.jvm sun.management"
            + " sun.misc sun.net.inetaddr sun.nio sun.os sun.rmi sun.stderr sun.stdout surefire user.country user.dir"
            + " user.extensions user.home user.language user.name user.region user.script user.timezone user.variant ";

    private ProgramEnvironment() {}

    /**
     * Returns the encoded settings of this process.
     *
     * @param hasProviders whether the program may have added security providers; listing them is slow
     * @param properties the system properties to include
     * @param withheld the names of the program's other system properties
     */
    public static byte[] capture(boolean hasProviders, Map<String, String> properties, Set<String> withheld) {
        Map<String, String> all = new TreeMap<>();
        properties.forEach((name, value) -> all.put("-" + name, value));
        if (!withheld.isEmpty()) {
            all.put(WITHHELD, WithheldNames.of(withheld).toString());
        }
        all.put("zone", encoded(TimeZone.getDefault()));
        all.put("charset", Charset.defaultCharset().name());
        all.put("locale", encoded(Locale.getDefault()));
        for (Locale.Category category : Locale.Category.values()) {
            all.put("locale." + category, encoded(Locale.getDefault(category)));
        }
        int count = 0;
        for (Provider provider : hasProviders ? Security.getProviders() : new Provider[0]) {
            if (!ClassLayout.isJdk(provider.getClass())) {
                all.put(
                        "provider." + (char) ('a' + count++),
                        provider.getClass().getName());
            }
        }
        return write(all);
    }

    /**
     * Returns the program's own system properties.
     *
     * @param listed the names of properties to include even if they normally describe the process
     */
    public static Map<String, String> properties(Set<String> listed) {
        Map<String, String> all = new TreeMap<>();
        System.getProperties().forEach((name, value) -> {
            if (name instanceof String key
                    && value instanceof String text
                    && (isProgramProperty(key) || listed.contains(key))) {
                all.put(key, text);
            }
        });
        return all;
    }

    /** Returns the content of {@link #VARIABLES_FILE} for a job that sends the given variables, if they are set. */
    public static byte[] variables(Set<String> listed) {
        Map<String, String> sent = new TreeMap<>(System.getenv());
        Set<String> others = new HashSet<>(sent.keySet());
        others.removeAll(listed);
        sent.keySet().retainAll(listed);
        sent.put(OTHER_VARIABLES, WithheldNames.of(others).toString());
        return write(sent);
    }

    private static boolean isProgramProperty(String name) {
        for (int end = name.length(); end > 0; end = name.lastIndexOf('.', end - 1)) {
            if (PROCESS_SPECIFIC.contains(" " + name.substring(0, end) + " ")) {
                return false;
            }
        }
        return true;
    }

    private static String encoded(TimeZone zone) {
        TimeZone named = TimeZone.getTimeZone(zone.getID());
        return named.equals(zone) && named.getClass() == zone.getClass() ? zone.getID() : serialized(zone);
    }

    private static String encoded(Locale locale) {
        String tag = locale.toLanguageTag();
        return Locale.forLanguageTag(tag).equals(locale) ? tag : serialized(locale);
    }

    private static String serialized(Object setting) {
        try {
            return OBJECT + Base64.getEncoder().encodeToString(ObjectGraph.write(setting, WriteHooks.PLAIN));
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "the program's default time zone or locale cannot be sent to a worker: " + e.getMessage(), e);
        }
    }

    /** Encodes names and values. */
    public static byte[] write(Map<String, String> all) {
        var text = new StringBuilder();
        all.forEach((name, value) ->
                text.append(escaped(name)).append('\t').append(escaped(value)).append('\n'));
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static String escaped(String text) {
        return text.replace("\\", "\\\\").replace("\t", "\\t").replace("\n", "\\n");
    }

    /** Parses encoded settings into a map from name to value. */
    public static Map<String, String> read(byte[] written) {
        Map<String, String> all = new TreeMap<>();
        for (String line : new String(written, StandardCharsets.UTF_8)
                .split("\n", -1)) { // No lambda here, because this runs in sandbox processes.
            int tab = line.indexOf('\t');
            if (tab > 0) {
                all.put(unescaped(line.substring(0, tab)), unescaped(line.substring(tab + 1)));
            }
        }
        return all;
    }

    private static String unescaped(String text) {
        var unescaped = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            if (next == '\\' && i + 1 < text.length()) {
                char code = text.charAt(++i);
                unescaped.append(code == 't' ? '\t' : code == 'n' ? '\n' : code);
            } else {
                unescaped.append(next);
            }
        }
        return unescaped.toString();
    }
}
