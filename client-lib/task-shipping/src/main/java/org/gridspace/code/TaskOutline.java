package org.gridspace.code;

import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.gridspace.code.ClassReferences.Member;
import org.objectweb.asm.Type;

/**
 * The parts of the program's code on which a serialized task relies. Class names are binary names. Immutable.
 *
 * @param needed see {@link TaskClasses#needed}
 * @param capturing see {@link TaskClasses#capturingClasses}
 * @param staticFields those whose values the task brings along
 */
public record TaskOutline(Set<String> needed, Set<String> capturing, Set<Member> lambdas, Set<Member> staticFields) {
    static TaskOutline of(TaskClasses classes, List<Field> fields) {
        return new TaskOutline(
                classes.needed().stream().map(Class::getName).collect(Collectors.toSet()),
                classes.capturingClasses().stream().map(Class::getName).collect(Collectors.toSet()),
                classes.lambdas(),
                fields.stream()
                        .map(field -> new Member(
                                Type.getInternalName(field.getDeclaringClass()),
                                field.getName(),
                                Type.getDescriptor(field.getType())))
                        .collect(Collectors.toSet()));
    }

    /** Writes one line for each item, whose words are separated by tabs. */
    public byte[] encode() {
        List<String> lines = new ArrayList<>();
        needed.forEach(name -> lines.add("class\t" + name));
        capturing.forEach(name -> lines.add("capturing\t" + name));
        lambdas.forEach(each -> lines.add(String.join("\t", "lambda", each.owner(), each.name(), each.descriptor())));
        staticFields.forEach(
                each -> lines.add(String.join("\t", "field", each.owner(), each.name(), each.descriptor())));
        return String.join("\n", lines).getBytes(StandardCharsets.UTF_8);
    }

    /** Reads the output of {@link #encode}. */
    public static TaskOutline decode(byte[] file) {
        var outline = new TaskOutline(new TreeSet<>(), new TreeSet<>(), new HashSet<>(), new HashSet<>());
        new String(file, StandardCharsets.UTF_8)
                .lines()
                .map(line -> line.split("\t", -1))
                .forEach(words -> {
                    if (words.length == 2) {
                        (words[0].equals("class") ? outline.needed : outline.capturing).add(words[1]);
                    } else if (words.length == 4) {
                        (words[0].equals("lambda") ? outline.lambdas : outline.staticFields)
                                .add(new Member(words[1], words[2], words[3]));
                    }
                });
        return outline;
    }
}
