package org.gridspace.grid.launch;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;

/** The settings of a group of launched workers. Each has a list of values, so that all fit into one line of text. Immutable. */
public final class LaunchSettings {
    /** No setting has a value. */
    public static final LaunchSettings EMPTY = new LaunchSettings(new EnumMap<>(Key.class));

    private final Map<Key, List<String>> values;

    /** The ways to get a shell on a worker's machine. */
    public enum Kind {
        SSH,
        SLURM,
        KUBERNETES,
        COMMAND
    }

    /** The names of the settings. Most belong to the method of {@code Workers} that has the same name. */
    public enum Key {
        KIND,
        /** The arguments of the factory method. */
        WORDS,
        VIA,
        SETUP,
        JAVA,
        MIN,
        MAX,
        IDLE_MILLIS,
        SLOTS,
        MEMORY,
        /** The text of the policy file. */
        POLICY,
        LABELS,
        READ,
        WRITE,
        NETWORK,
        PROGRAMS,
        UNCONFINED,
        /** The ID of the space. The program adds this setting and the following ones when it starts a worker. */
        SPACE,
        SECRET,
        /** The credentials with which workers exchange data. */
        CREDENTIALS,
        /** System properties, as {@code NAME=VALUE}. */
        PROPERTIES
    }

    private LaunchSettings(Map<Key, List<String>> values) {
        this.values = values;
    }

    /** Returns a copy in which a setting has only the given value. */
    public LaunchSettings with(Key key, Object value) {
        var changed = new EnumMap<>(values);
        changed.put(key, List.of(value.toString()));
        return new LaunchSettings(changed);
    }

    /** Returns a copy in which a setting has further values. */
    public LaunchSettings plus(Key key, List<?> more) {
        List<String> all = new ArrayList<>(list(key));
        more.forEach(value -> all.add(value.toString()));
        var changed = new EnumMap<>(values);
        changed.put(key, List.copyOf(all));
        return new LaunchSettings(changed);
    }

    /** Returns the values of a setting, which may be none. */
    public List<String> list(Key key) {
        return values.getOrDefault(key, List.of());
    }

    /** Returns whether a setting has a value. */
    public boolean has(Key key) {
        return !list(key).isEmpty();
    }

    /** Returns the first value of a setting. */
    public Optional<String> text(Key key) {
        return list(key).stream().findFirst();
    }

    /** Returns the value of a numeric setting, or {@code otherwise} if it has none. */
    public long number(Key key, long otherwise) {
        return text(key).map(Long::parseLong).orElse(otherwise);
    }

    /** Returns how the workers are started. */
    public Kind kind() {
        return Kind.valueOf(text(Key.KIND).orElseThrow());
    }

    /** Returns all settings as one line. */
    public String encode() {
        var line = new StringJoiner("&");
        values.forEach((key, list) -> list.forEach(value -> line.add(key + "=" + URLEncoder.encode(value, UTF_8))));
        return line.toString();
    }

    /** Returns the settings in a line from {@link #encode}. */
    public static LaunchSettings decode(String line) {
        LaunchSettings settings = EMPTY;
        for (String pair : line.split("&", -1)) {
            String[] parts = pair.split("=", 2);
            settings = settings.plus(Key.valueOf(parts[0]), List.of(URLDecoder.decode(parts[1], UTF_8)));
        }
        return settings;
    }
}
