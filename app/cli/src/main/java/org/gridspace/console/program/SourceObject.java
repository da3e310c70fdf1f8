package org.gridspace.console.program;

import java.io.IOException;
import java.nio.file.Path;
import javax.lang.model.SourceVersion;
import javax.tools.SimpleJavaFileObject;
import org.jspecify.annotations.Nullable;

/** A source file as compilers take it. Confined to one compilation. */
final class SourceObject extends SimpleJavaFileObject {
    private final Path file;
    private final @Nullable String className;
    private @Nullable String text;

    private SourceObject(Path place, Path file, @Nullable String className, @Nullable String text) {
        super(place.toUri(), Kind.SOURCE);
        this.file = file;
        this.className = className;
        this.text = text;
    }

    /** The program's first one, under a name that its public class may have: Java's own launcher doesn't mind what the file is called either. */
    static SourceObject first(SourceFile source, String name) {
        return new SourceObject(Path.of("/").resolve(name), source.file(), null, source.text());
    }

    /** Another one, which has the class that it's called after. It's read when it's needed. */
    static SourceObject neighbour(Path file, String className) {
        return new SourceObject(file, file, className, null);
    }

    /** The class that it's called after; null for the first. */
    @Nullable
    String className() {
        return className;
    }

    @Override
    public boolean isNameCompatible(String simpleName, Kind kind) {
        return className == null
                ? kind == Kind.SOURCE && SourceVersion.isIdentifier(simpleName)
                : super.isNameCompatible(simpleName, kind);
    }

    @Override
    public String getCharContent(boolean ignoreEncodingErrors) throws IOException {
        String known = text;
        if (known == null) {
            known = SourceText.read(file);
            text = known;
        }
        return known;
    }
}
