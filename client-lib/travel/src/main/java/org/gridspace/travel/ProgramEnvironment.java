package org.gridspace.travel;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.security.Provider;
import java.security.Security;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TimeZone;
import java.util.TreeMap;

/**
 * Captures and parses the process-wide settings that tasks inherit from their program: time zone, locales, charset,
 * security providers and the program's own system properties. The format has one name and value per line. Stateless.
 */
public final class ProgramEnvironment {
    /** The resource with the system properties that only trusted workers receive, in the format of {@link #write}. */
    public static final String PROPERTIES_FILE = "META-INF/gridspace/properties";

    /** The name of the setting that holds the {@link WithheldNames} of the properties that a task is sent without. */
    public static final String WITHHELD = "withheld";

    /** Prefixes of properties that describe this process or machine and would be wrong on a worker. */
    private static final List<String> PROCESS_SPECIFIC_PREFIXES = List.of(
            "java.",
            "sun.",
            "jdk.",
            "os.",
            "user.",
            "file.encoding",
            "file.separator",
            "path.separator",
            "line.separator",
            "awt.",
            "native.encoding",
            "stderr.",
            "stdout.",
            "gridspace.",
            "surefire.",
            "basedir",
            "localRepository");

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
        all.put("zone", TimeZone.getDefault().getID());
        all.put("charset", Charset.defaultCharset().name());
        all.put("locale", Locale.getDefault().toLanguageTag());
        for (Locale.Category category : Locale.Category.values()) {
            all.put("locale." + category, Locale.getDefault(category).toLanguageTag());
        }
        int count = 0;
        for (Provider provider : hasProviders ? Security.getProviders() : new Provider[0]) {
            if (provider.getClass().getClassLoader() != null
                    && provider.getClass().getClassLoader() != ClassLoader.getPlatformClassLoader()) {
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

    private static boolean isProgramProperty(String name) {
        return PROCESS_SPECIFIC_PREFIXES.stream().noneMatch(name::startsWith);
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
