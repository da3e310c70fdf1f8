package org.gridspace.cli.program;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.code.ProgramJvm;
import org.gridspace.common.JvmArguments;
import org.gridspace.common.QuantityFormat;
import org.jspecify.annotations.Nullable;

/**
 * Compiles a source file in memory, with the JDK's compiler or, on a Java runtime without one, with the Eclipse
 * compiler.
 */
final class SourceCompiler {
    /**
     * The Eclipse compiler's error code for a public class whose name differs from its file name. The error's position
     * covers the class name.
     */
    private static final String FILE_NAME_MISMATCH_CODE = "16777541";

    /** The options of this JVM that the compiler needs too. */
    private static final Pattern MODULE_OPTION = Pattern.compile("--(add-modules|add-exports|module-path)=.+");

    /** The codes of the errors with which javac rejects a feature of a later Java version. */
    private static final Pattern LATER_FEATURE = Pattern.compile("compiler\\.err\\.(preview\\.feature|is\\.preview).*");

    private final JavaCompiler compiler;
    private final PrintWriter errors;

    /**
     * The result of a compilation.
     *
     * @param types the top-level types of the file, in declaration order
     * @param needsLaterJava whether the file needs a later Java release than it declares
     */
    record Compiled(CompiledClasses classes, List<String> types, boolean needsLaterJava) {}

    /** Creates an instance that uses {@code compiler} and prints compile errors to {@code errors}. */
    SourceCompiler(JavaCompiler compiler, PrintWriter errors) {
        this.compiler = compiler;
        this.errors = errors;
    }

    /** Returns the JDK's compiler if there is one, otherwise the bundled Eclipse compiler. */
    static JavaCompiler find() {
        return Optional.ofNullable(ToolProvider.getSystemJavaCompiler()).orElseGet(SourceCompiler::eclipse);
    }

    /** Returns the bundled Eclipse compiler. */
    static JavaCompiler eclipse() {
        return ServiceLoader.load(JavaCompiler.class, ToolClassLoader.open()).stream()
                .filter(each -> !each.type().getModule().isNamed()) // skip the JDK's own compiler
                .findFirst()
                .map(ServiceLoader.Provider::get)
                .orElseThrow(() -> new CommandFailedException(
                        ExitCode.USAGE, "this Java runtime has no compiler; set JAVA_HOME to a JDK"));
    }

    /**
     * Compiles a source file and the neighboring files that it needs, for the file's Java release. If that fails,
     * compiles them as {@code java} would, for this JVM. Compile errors fail the command with exit code 2.
     *
     * @param classPath the class path in the format of {@code java -cp}
     */
    Compiled compile(SourceFile source, SiblingSources neighbours, String classPath) {
        int running = Runtime.version().feature();
        List<List<String>> targets = new ArrayList<>();
        targets.add(List.of("--release", Integer.toString(source.release())));
        List<String> ofThisJvm = optionsOfThisJvm();
        boolean isOfThisJvm = compiler.getClass().getModule().isNamed();
        if (isOfThisJvm && (running > source.release() || !ofThisJvm.isEmpty())) {
            targets.add(Stream.concat(Stream.of("-source", Integer.toString(running)), ofThisJvm.stream())
                    .toList());
        }
        var found = new DiagnosticCollector<JavaFileObject>();
        for (List<String> target : targets) {
            List<String> options = new ArrayList<>(target);
            options.addAll(List.of("-g", "-parameters", "-nowarn", "-classpath", classPath));
            found = new DiagnosticCollector<>();
            Optional<Compiled> compiled = attempt(source, options, null, new DiagnosticCollector<>());
            compiled = compiled.isPresent() ? compiled : attempt(source, options, neighbours, found);
            if (compiled.isPresent()) {
                boolean needsLaterJava = !target.equals(targets.get(0)) && ofThisJvm.isEmpty();
                return new Compiled(compiled.get().classes(), compiled.get().types(), needsLaterJava);
            }
        }
        throw reportErrors(source, found);
    }

    /** Returns the options of this JVM that are passed to the compiler. */
    static List<String> optionsOfThisJvm() {
        return ProgramJvm.arguments().stream()
                .filter(option -> option.equals(JvmArguments.PREVIEW)
                        || MODULE_OPTION.matcher(option).matches())
                .toList();
    }

    private CommandFailedException reportErrors(SourceFile source, DiagnosticCollector<JavaFileObject> found) {
        List<Diagnostic<? extends JavaFileObject>> wrong = found.getDiagnostics().stream()
                .filter(each -> each.getKind() == Diagnostic.Kind.ERROR)
                .toList();
        wrong.forEach(each -> errors.println(text(source, each)));
        String hint = wrong.stream()
                        .anyMatch(each -> LATER_FEATURE
                                .matcher(String.valueOf(each.getCode()))
                                .matches())
                ? ". It uses a preview feature of Java " + Runtime.version().feature() + ": set JAVA_HOME to a later"
                        + " JDK and name its version in a //JAVA line, or set JDK_JAVA_OPTIONS=--enable-preview"
                : "";
        return new CommandFailedException(
                ExitCode.USAGE,
                source.file() + " does not compile: " + QuantityFormat.count(wrong.size(), "error") + hint);
    }

    /**
     * Formats a diagnostic. The file is located by URI, because the Eclipse compiler uses its own file objects for all
     * but the main source file.
     */
    private static String text(SourceFile source, Diagnostic<? extends JavaFileObject> found) {
        JavaFileObject reported = found.getSource();
        Path file = reported == null || !"file".equals(reported.toUri().getScheme())
                ? source.file()
                : Path.of(reported.toUri());
        try {
            return Files.isRegularFile(file)
                    ? CompileErrorFormatter.text(file, SourceTextReader.read(file), found)
                    : CompileErrorFormatter.text(source.file(), source.text(), found);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Compiles the file under its own name and, if the compiler rejects that name, under the name of its public class.
     */
    private Optional<Compiled> attempt(
            SourceFile source,
            List<String> options,
            @Nullable SiblingSources neighbours,
            DiagnosticCollector<JavaFileObject> found) {
        var first = new DiagnosticCollector<JavaFileObject>();
        String name = source.file().getFileName().toString();
        Optional<Compiled> compiled = compile(source, name, options, neighbours, first);
        Optional<String> rightName = compiled.isPresent()
                ? Optional.empty()
                : first.getDiagnostics().stream()
                        .filter(each -> FILE_NAME_MISMATCH_CODE.equals(each.getCode()))
                        .map(each ->
                                source.text().substring((int) each.getStartPosition(), (int) each.getEndPosition() + 1))
                        .findFirst();
        if (rightName.isPresent()) {
            return compile(source, rightName.get() + ".java", options, neighbours, found);
        }
        first.getDiagnostics().forEach(found::report);
        return compiled;
    }

    private Optional<Compiled> compile(
            SourceFile source,
            String name,
            List<String> options,
            @Nullable SiblingSources neighbours,
            DiagnosticCollector<JavaFileObject> found) {
        var classes = new CompiledClasses();
        var types = new TopLevelTypeCollector();
        var compilerOutput = new StringWriter(); // other output, such as a compiler crash
        JavaFileManager standard = compiler.getStandardFileManager(found, Locale.ROOT, StandardCharsets.UTF_8);
        try (var files = new InMemoryFileManager(standard, classes, neighbours)) {
            JavaCompiler.CompilationTask task = compiler.getTask(
                    compilerOutput, files, found, options, null, List.of(SourceFileObject.first(source, name)));
            task.setProcessors(List.of(types));
            if (task.call()) {
                return Optional.of(new Compiled(classes, types.names(), false));
            }
            if (found.getDiagnostics().isEmpty()) {
                errors.print(compilerOutput);
            }
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static final class InMemoryFileManager extends ForwardingJavaFileManager<JavaFileManager> {
        private final CompiledClasses classes;
        private final @Nullable SiblingSources neighbours;

        InMemoryFileManager(JavaFileManager others, CompiledClasses classes, @Nullable SiblingSources neighbours) {
            super(others);
            this.classes = classes;
            this.neighbours = neighbours;
        }

        @Override
        public boolean hasLocation(Location location) {
            return location == StandardLocation.CLASS_OUTPUT
                    || location == StandardLocation.SOURCE_PATH
                    || super.hasLocation(location);
        }

        /**
         * Reports the program's sources as being on the source path; otherwise the Eclipse compiler looks for them on
         * disk.
         */
        @Override
        public boolean contains(Location location, FileObject file) throws IOException {
            return location == StandardLocation.SOURCE_PATH
                    ? file instanceof SourceFileObject
                    : super.contains(location, file);
        }

        @Override
        public Iterable<JavaFileObject> list(
                Location location, String packageName, Set<JavaFileObject.Kind> kinds, boolean recurse)
                throws IOException {
            if (location != StandardLocation.SOURCE_PATH) {
                return super.list(location, packageName, kinds, recurse);
            }
            return neighbours == null || !kinds.contains(JavaFileObject.Kind.SOURCE)
                    ? List.of()
                    : List.copyOf(neighbours.in(packageName));
        }

        @Override
        public @Nullable JavaFileObject getJavaFileForInput(
                Location location, String className, JavaFileObject.Kind kind) throws IOException {
            if (location != StandardLocation.SOURCE_PATH) {
                return super.getJavaFileForInput(location, className, kind);
            }
            return neighbours == null || kind != JavaFileObject.Kind.SOURCE
                    ? null
                    : neighbours.sourceOf(className.replace('/', '.'));
        }

        @Override
        public @Nullable String inferBinaryName(Location location, JavaFileObject file) {
            return file instanceof SourceFileObject source ? source.className() : super.inferBinaryName(location, file);
        }

        @Override
        public boolean isSameFile(FileObject one, FileObject other) {
            boolean isOurs = one instanceof SourceFileObject || other instanceof SourceFileObject;
            return isOurs ? one.toUri().equals(other.toUri()) : super.isSameFile(one, other);
        }

        @Override
        public JavaFileObject getJavaFileForOutput(
                Location location, String className, JavaFileObject.Kind kind, FileObject sibling) {
            return new SimpleJavaFileObject(URI.create("memory:/class"), kind) {
                @Override
                public OutputStream openOutputStream() {
                    return new ByteArrayOutputStream() {
                        @Override
                        public void close() {
                            classes.put(className, toByteArray());
                        }
                    };
                }
            };
        }
    }
}
