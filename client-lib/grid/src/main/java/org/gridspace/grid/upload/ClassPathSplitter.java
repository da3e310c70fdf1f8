package org.gridspace.grid.upload;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.gridspace.task.file.FolderArchiver;
import org.gridspace.travel.SecretDetector;
import org.jspecify.annotations.Nullable;

/**
 * Splits a jar or folder of the class path into three parts: the files on the {@link ResourceAllowList}, which every
 * worker receives; the files that no worker receives; and all others, which only trusted workers receive. Immutable once
 * created.
 */
final class ClassPathSplitter {
    /** The classes and libraries in a Spring Boot jar or a WAR, each of which is a class path entry of its own. */
    private static final Pattern NESTED_ENTRIES = Pattern.compile("BOOT-INF/|WEB-INF/(classes|lib|lib-provided)/");

    private final Path place;
    private final boolean isFolder;
    private final Set<String> open = new LinkedHashSet<>();
    private final SortedSet<String> trusted = new TreeSet<>();
    private final SortedSet<String> unsent = new TreeSet<>();

    private ClassPathSplitter(Path place, boolean isFolder) {
        this.place = place;
        this.isFolder = isFolder;
    }

    /** Examines a jar. */
    static ClassPathSplitter ofJar(Path place, OwnFileCriteria program) throws IOException {
        var split = new ClassPathSplitter(place, false);
        try (var jar = new JarContent(place)) {
            List<String> names = new ArrayList<>();
            for (String name : jar.names()) {
                boolean isSent = !NESTED_ENTRIES.matcher(name).lookingAt() && !SecretDetector.isInHiddenFolder(name);
                (isSent ? names : split.unsent).add(name);
            }
            ResourceAllowList allowList = ResourceAllowList.ofJar(place, jar, program);
            for (String name : names) {
                (allowList.allows(name) ? split.open : split.trusted).add(name);
            }
            Set<String> folders = foldersOf(split.open);
            List<String> kept = jar.entries().stream()
                    .filter(name -> split.open.contains(name) || folders.contains(name))
                    .toList();
            split.open.clear();
            split.open.addAll(kept);
        }
        return split;
    }

    /** Examines a folder. */
    static ClassPathSplitter ofFolder(FolderContent folder, OwnFileCriteria program) throws IOException {
        var split = new ClassPathSplitter(folder.root(), true);
        split.unsent.addAll(folder.skipped());
        ProgramFiles own = folder.isGeneralPurpose() ? new ProgramFiles(folder, program) : null;
        ResourceAllowList allowList = ResourceAllowList.ofFolder(folder.entries(), folder::open, program);
        for (String name : folder.entries()) {
            if (!name.endsWith("/")) {
                split.partOf(name, folder, own, allowList).add(name);
            }
        }
        split.open.addAll(foldersOf(split.open));
        return split;
    }

    private Set<String> partOf(
            String name, FolderContent folder, @Nullable ProgramFiles own, ResourceAllowList allowList)
            throws IOException {
        if (own != null && !own.contains(name)) {
            boolean mayBeResource = !folder.isPersonal() || own.mayContain(name);
            return mayBeResource && Files.isReadable(place.resolve(name)) ? trusted : unsent;
        }
        return allowList.allows(name) && (name.endsWith(".class") || !isDisguised(name, folder)) ? open : trusted;
    }

    /**
     * Returns whether a link gives a harmless name to a file whose own name is not. This includes every file of a
     * Kubernetes volume, because a Secret has the same layout as a ConfigMap.
     */
    private static boolean isDisguised(String name, FolderContent folder) throws IOException {
        String target = folder.resolvedName(name);
        return !target.equals(name)
                && (SecretDetector.isFile(target)
                        || ResourceNameClassifier.suggestsSettings(target)
                        || !ResourceNameClassifier.type(target).equals(ResourceNameClassifier.type(name)));
    }

    private static Set<String> foldersOf(Set<String> files) {
        Set<String> folders = new HashSet<>();
        for (String name : files) {
            String folder = ResourceNameClassifier.folder(name);
            while (!folder.isEmpty() && folders.add(folder)) {
                folder = ResourceNameClassifier.folder(folder);
            }
        }
        return folders;
    }

    /** Returns the names of the files that only trusted workers receive. */
    SortedSet<String> trusted() {
        return Collections.unmodifiableSortedSet(trusted);
    }

    /** Returns the names of the files that no worker receives. A folder from which nothing is sent stands for its files. */
    SortedSet<String> unsent() {
        Set<String> used = foldersOf(open);
        used.addAll(foldersOf(trusted));
        SortedSet<String> names = new TreeSet<>();
        for (String name : unsent) {
            String shortest = name;
            for (String folder = ResourceNameClassifier.folder(name);
                    !folder.isEmpty() && !used.contains(folder);
                    folder = ResourceNameClassifier.folder(folder)) {
                shortest = folder;
            }
            names.add(shortest);
        }
        return names;
    }

    /**
     * Writes the part that every worker receives. A folder is written with {@link FolderArchiver}; a jar of which
     * nothing is withheld is copied unchanged.
     */
    void writeOpen(OutputStream to) throws IOException {
        if (isFolder) {
            FolderArchiver.write(
                    place, open.stream().map(place::resolve).sorted().toList(), to);
        } else if (trusted.isEmpty() && unsent.isEmpty()) {
            Files.copy(place, to);
        } else {
            try (var jar = new JarContent(place)) {
                jar.writePart(open, to);
            }
        }
    }

    /** Writes the part that only trusted workers receive, in the format of the open part. */
    void writeTrusted(OutputStream to) throws IOException {
        SortedSet<String> entries = new TreeSet<>(trusted);
        entries.addAll(foldersOf(trusted));
        if (isFolder) {
            FolderArchiver.write(
                    place, entries.stream().map(place::resolve).sorted().toList(), to);
        } else {
            try (var jar = new JarContent(place)) {
                jar.writePart(entries, to);
            }
        }
    }
}
