package org.gridspace.weaving;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.eclipse.jdt.internal.compiler.tool.EclipseCompiler;

/** A single-file program that a test compiles, weaves and runs. */
final class WovenProgram {
    static final String IMPORTS = """
            import java.util.*;
            import java.util.concurrent.*;
            import java.util.concurrent.atomic.*;
            import java.util.concurrent.locks.*;
            import java.util.function.*;
            import org.gridspace.task.SharedObject;
            """;

    final Map<String, byte[]> plain;
    final Map<String, SharedMemoryWeaver.Result> woven = new TreeMap<>();
    final List<String> warnings = new ArrayList<>();
    final List<String> refusals = new ArrayList<>();

    private WovenProgram(Map<String, byte[]> plain) {
        this.plain = plain;
        var weaver = new SharedMemoryWeaver(lookup());
        plain.forEach((name, classFile) -> {
            SharedMemoryWeaver.Result result = weaver.weave(classFile);
            woven.put(name, result);
            warnings.addAll(result.warnings());
            refusals.addAll(result.refusals());
        });
    }

    /** Returns a lookup that finds the program's classes by internal name and falls back to the test class path. */
    ClassLookup lookup() {
        ClassLookup others = ClassLookup.of(WovenProgram.class.getClassLoader());
        return name -> {
            byte[] its = plain.get(name);
            return its == null ? others.classFile(name) : its;
        };
    }

    static JavaCompiler javac() {
        return ToolProvider.getSystemJavaCompiler();
    }

    static JavaCompiler ecj() {
        return new EclipseCompiler();
    }

    static WovenProgram of(String source) {
        return of(javac(), source, "--release", "25");
    }

    static WovenProgram of(JavaCompiler compiler, String source, String... options) {
        return new WovenProgram(compile(compiler, IMPORTS + source, options));
    }

    static Map<String, byte[]> compile(JavaCompiler compiler, String source, String... options) {
        try {
            Path folder = Files.createTempDirectory("woven-");
            Path file = Files.writeString(folder.resolve("Main.java"), source);
            try {
                return compile(compiler, file, options);
            } finally {
                Files.delete(file);
                Files.delete(folder);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Map<String, byte[]> compile(JavaCompiler compiler, Path file, String... options) {
        var classes = new TreeMap<String, ByteArrayOutputStream>();
        StandardJavaFileManager standard = compiler.getStandardFileManager(null, null, null);
        JavaFileManager files = new ForwardingJavaFileManager<>(standard) {
            @Override
            public JavaFileObject getJavaFileForOutput(
                    Location location, String name, JavaFileObject.Kind kind, FileObject sibling) {
                String internal = name.replace('.', '/');
                return new SimpleJavaFileObject(URI.create("memory:///" + internal + ".class"), kind) {
                    @Override
                    public OutputStream openOutputStream() {
                        var out = new ByteArrayOutputStream();
                        classes.put(internal, out);
                        return out;
                    }
                };
            }
        };
        var said = new StringWriter();
        var all = new ArrayList<>(List.of(options));
        all.addAll(List.of("-cp", System.getProperty("java.class.path"), "-proc:none", "-g"));
        boolean isCompiled = compiler.getTask(said, files, null, all, null, standard.getJavaFileObjects(file))
                .call();
        assertThat(isCompiled).as(said.toString()).isTrue();
        var result = new TreeMap<String, byte[]>();
        classes.forEach((name, out) -> result.put(name, out.toByteArray()));
        return result;
    }

    /** Loads all classes, which verifies them, and calls {@code Main.run()}. */
    Object run() throws Exception {
        assertThat(refusals).isEmpty();
        ClassLoader loader = load();
        for (String each : woven.keySet()) {
            Class.forName(each.replace('/', '.'), true, loader);
        }
        var run = Class.forName("Main", true, loader).getDeclaredMethod("run");
        run.setAccessible(true);
        try {
            return run.invoke(null);
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
    }

    ClassLoader load() {
        return new ClassLoader(WovenProgram.class.getClassLoader()) {
            @Override
            protected Class<?> findClass(String name) throws ClassNotFoundException {
                SharedMemoryWeaver.Result result = woven.get(name.replace('.', '/'));
                if (result == null) {
                    throw new ClassNotFoundException(name);
                }
                return defineClass(name, result.classFile(), 0, result.classFile().length);
            }
        };
    }
}
