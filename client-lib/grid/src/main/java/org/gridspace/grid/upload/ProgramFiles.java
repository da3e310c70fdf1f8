package org.gridspace.grid.upload;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.util.HashSet;
import java.util.Set;
import org.gridspace.code.ResourceReferences;
import org.jspecify.annotations.Nullable;

/**
 * Finds the files that belong to the program in a {@linkplain PrivateFolders#isGeneralPurpose general-purpose folder},
 * where most files are notes, documents and other projects. Immutable once created.
 */
final class ProgramFiles {
    private final Set<String> classes = new HashSet<>();
    private final Set<String> packages = new HashSet<>(Set.of("META-INF/"));
    private final Set<String> likely;
    private final Set<String> possible = new HashSet<>();

    /** Reads the class files of a folder. */
    ProgramFiles(FolderContent folder, OwnFileCriteria program) throws IOException {
        likely = new HashSet<>(program.resourceNames());
        for (String name : folder.entries()) {
            if (name.endsWith(".class")) {
                try (InputStream in = folder.open(name)) {
                    add(name, ResourceReferences.of(in.readAllBytes()));
                } catch (AccessDeniedException e) {
                    continue; // the program cannot load this class either
                }
            }
        }
        packages.remove("");
    }

    private void add(String name, @Nullable ResourceReferences references) {
        if (references == null) {
            classes.add(name); // compiled for a Java version that is newer than the parser
        } else if (name.equals(
                references.className() + ".class")) { // otherwise the root of its class path is elsewhere
            classes.add(name);
            packages.add(ResourceNameClassifier.folder(name));
            likely.addAll(references.likely());
            possible.addAll(references.possible());
        }
    }

    /** Returns whether a file is a class, lies in or below a package, or is loaded by name. */
    boolean contains(String name) {
        if (name.endsWith(".class")) {
            return classes.contains(name);
        }
        for (String folder = ResourceNameClassifier.folder(name);
                !folder.isEmpty();
                folder = ResourceNameClassifier.folder(folder)) {
            if (packages.contains(folder)) {
                return true;
            }
        }
        return isNamed(name, likely);
    }

    /** Returns whether the program names a file, or a library could look for it as its configuration. */
    boolean mayContain(String name) {
        boolean isTopLevel = !name.contains("/") && !name.startsWith(".");
        return isNamed(name, possible) || isTopLevel && ResourceNameClassifier.hasConfigurationType(name);
    }

    private static boolean isNamed(String name, Set<String> constants) {
        return constants.contains(name)
                || name.endsWith(".properties")
                        && constants.contains(
                                ResourceNameClassifier.bundleName(name).replace('/', '.'));
    }
}
