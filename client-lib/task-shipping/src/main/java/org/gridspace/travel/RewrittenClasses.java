package org.gridspace.travel;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Describes the classes in a task's jar whose static initializers the master has rewritten. A sandbox process decides
 * from these lists whether it can run the tasks of several jars. All names are internal names. Treated as immutable.
 *
 * @param forms the rewritten classes by name
 * @param needed the classes whose initializers the tasks may rely on, for side effects or for fields that they do not
 *     ship, or {@link #ANY}
 */
public record RewrittenClasses(Map<String, Form> forms, Set<String> needed) {
    /** The name of the list in a task's jar.  */
    public static final String FILE = "META-INF/gridspace/rewritten-classes";

    /** A class that is not stripped runs its original initializer if this directory has a resource with its name. */
    public static final String INITIALIZE = "META-INF/gridspace/initialize/";

    /** Stands for all classes, because the tasks use reflection. */
    public static final String ANY = "*";

    /**
     * One rewritten class.
     *
     * @param originalHash the SHA-256 of the original class file
     * @param strippedHash the SHA-256 of the class file without its initializer
     * @param isStripped whether the jar has that file, and not the one that contains both initializers
     */
    public record Form(String originalHash, String strippedHash, boolean isStripped) {}

    /** Returns whether the tasks rely on the class's original initializer not running. */
    public boolean strips(String name) {
        Form form = forms.get(name);
        return form != null && form.isStripped;
    }

    /** Returns whether the tasks may rely on the class's original initializer. */
    public boolean needsInitializer(String name) {
        return !strips(name) && (needed.contains(name) || needed.contains(ANY));
    }

    /** Encodes the list. Its separator cannot occur in a class name. */
    public byte[] encode() {
        Set<String> lines = new TreeSet<>(needed);
        for (Map.Entry<String, Form> each : forms.entrySet()) {
            Form form = each.getValue();
            lines.add(String.join(
                    ";", each.getKey(), form.originalHash, form.strippedHash, Boolean.toString(form.isStripped)));
        }
        return String.join("\n", lines).getBytes(StandardCharsets.UTF_8);
    }

    /** Decodes the output of {@link #encode}. */
    public static RewrittenClasses decode(byte[] file) {
        var list = new RewrittenClasses(new HashMap<>(), new HashSet<>());
        for (String line : new String(file, StandardCharsets.UTF_8).split("\n", -1)) {
            String[] words = line.split(";", -1);
            if (words.length == 4) {
                list.forms.put(words[0], new Form(words[1], words[2], Boolean.parseBoolean(words[3])));
            } else {
                list.needed.add(line);
            }
        }
        return list;
    }
}
