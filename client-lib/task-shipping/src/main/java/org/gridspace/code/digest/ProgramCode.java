package org.gridspace.code.digest;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.gridspace.code.digest.ClassCode.Part;
import org.gridspace.code.digest.ClassCode.Role;
import org.jspecify.annotations.Nullable;

/**
 * The digests of a program's classes, libraries and resources. All of them count for a task, except for the methods that
 * only their names can lead to, and that no counted code names. Not thread-safe.
 */
public final class ProgramCode {
    private final Map<String, ClassCode> classes = new HashMap<>();
    private final Map<String, Digest> files = new HashMap<>();
    private final Digest.Builder order = new Digest.Builder();
    private final Map<String, Supplier<Digest>> doubtfulFiles = new TreeMap<>();
    private @Nullable Digest ofFiles;

    /** The method that a lambda or a method reference runs. The owner is an internal name. */
    public record Root(String owner, String name, String descriptor) {}

    /**
     * The code that counts for one kind of task.
     *
     * @param parts the digests of all parts of the program, by their labels
     * @param counted the labels of the parts that count
     * @param lambdas the digests of the bodies of the roots, by their labels
     * @param byBody recognizes the kind after an edit that has left its lambdas alone
     * @param byName recognizes the kind after an edit that has neither added, removed nor renamed a lambda of their classes
     */
    public record Selection(
            Digest digest,
            Map<String, Digest> parts,
            Set<String> counted,
            Map<String, Digest> lambdas,
            Digest byBody,
            Digest byName) {}

    /** Adds a class of the program. As on a class path, the first one with a name hides later ones. */
    public void add(ClassCode type) {
        classes.putIfAbsent(type.name(), type);
    }

    /** Adds a library or a resource, in the order of the class path. */
    public void add(String label, Digest content) {
        files.merge(label, content, Digest::then);
        order.add(content);
    }

    /** Adds a file that counts only if the counted code loads resources, because it is more likely to be data or output. */
    public void addDoubtful(String label, Supplier<Digest> content) {
        doubtfulFiles.putIfAbsent(label, content);
    }

    /**
     * Returns the code that counts for tasks with the given lambdas. Nothing may be added afterwards.
     *
     * @param unlisted the classes of these tasks that are not on the class path
     */
    public Selection select(List<Root> roots, Collection<byte[]> unlisted) {
        ofFiles = ofFiles == null ? order.build() : ofFiles;
        Map<String, ClassCode> all = new TreeMap<>(classes);
        Map<String, Digest> parts = new HashMap<>(files);
        var digest = new Digest.Builder().add(ofFiles);
        for (byte[] file : unlisted) {
            ClassCode type = ClassCode.of(file);
            if (type == null) {
                digest.add(Digest.of(file));
            } else {
                all.put(type.name(), type);
            }
        }
        Map<String, Digest> lambdas = new TreeMap<>();
        var byBody = new Digest.Builder();
        var byName = new Digest.Builder();
        Set<String> counted = new HashSet<>(files.keySet());
        Set<String> mentions = new HashSet<>();
        for (Root root : roots) {
            ClassCode owner = all.get(root.owner);
            Part body = owner == null ? null : owner.lambda(root.name + root.descriptor);
            Digest bodyDigest = body == null ? Digest.of(root.toString()) : body.digest();
            byBody.add(bodyDigest);
            lambdas.merge(ClassCode.labelOf(root.owner, root.name), bodyDigest, Digest::then);
            byName.add(root
                    + (owner == null || body == null
                            ? ""
                            : owner.lambdas().keySet().toString()));
            mentions.addAll(body == null ? Set.of(root.name + root.descriptor) : body.mentions());
        }
        List<Part> members =
                all.values().stream().flatMap(type -> type.parts().stream()).toList();
        Set<Part> selected = closure(members, mentions);
        for (Part member : members) {
            if (member.role() != Role.LAMBDA) {
                parts.merge(member.label(), member.digest(), Digest::then);
            }
            if (selected.contains(member)) {
                counted.add(member.label());
                digest.add(member.digest());
            }
        }
        if (calls(mentions, "getResource", "getSystemResource", "getBundle")) {
            doubtfulFiles.forEach((label, content) -> {
                Digest file = content.get();
                digest.add(label).add(file);
                parts.put(label, file);
                counted.add(label);
            });
        }
        Digest bodies = byBody.build();
        return new Selection(digest.add(bodies).build(), parts, counted, lambdas, bodies, byName.build());
    }

    /** Returns the parts that count, and adds their mentions. Reflection can reach any method by a computed name. */
    private static Set<Part> closure(List<Part> members, Set<String> mentions) {
        Set<Part> selected = Collections.newSetFromMap(new IdentityHashMap<>());
        for (int known = -1; known < selected.size(); ) {
            known = selected.size();
            boolean reflects = calls(mentions, "getDeclaredMethod", "findStatic(");
            for (Part member : members) {
                boolean counts = member.triggers().isEmpty()
                        || reflects && member.role() == Role.OTHER
                        || member.triggers().stream().anyMatch(mentions::contains);
                if (counts && selected.add(member)) {
                    mentions.addAll(member.mentions());
                }
            }
        }
        return selected;
    }

    private static boolean calls(Set<String> mentions, String... prefixes) {
        return Stream.of(prefixes).anyMatch(prefix -> mentions.stream().anyMatch(each -> each.startsWith(prefix)));
    }
}
