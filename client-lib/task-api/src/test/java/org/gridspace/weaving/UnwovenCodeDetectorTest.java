package org.gridspace.weaving;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the detection of a master that is not woven itself but uses woven shared classes. */
class UnwovenCodeDetectorTest {
    private static final String CELL =
            "class Cell extends SharedObject { int n; transient int own; synchronized void up() { n++; } }\n";

    private static Optional<String> remark(String method, boolean isWoven) throws Exception {
        var program = WovenProgram.of(CELL + "class Main { " + method + " }");
        if (!isWoven) {
            program.woven.put(
                    "Main", new SharedMemoryWeaver.Result(program.plain.get("Main"), false, List.of(), List.of()));
        }
        var loader = new ClassLoader(program.load()) {
            @Override
            public InputStream getResourceAsStream(String name) {
                var its = program.woven.get(name.replace(".class", ""));
                return its == null ? super.getResourceAsStream(name) : new ByteArrayInputStream(its.classFile());
            }

            @Override
            protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
                if (!name.equals("Main")) {
                    return super.loadClass(name, resolve);
                }
                byte[] its = program.woven.get(name).classFile();
                return defineClass(name, its, 0, its.length);
            }
        };
        return UnwovenCodeDetector.refusalFor(loader.loadClass("Main"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "int f(Cell c) { return c.n; }",
                "void f(Cell c) { c.n = 3; }",
                "void f(Cell c) { synchronized (c) { c.hashCode(); } }"
            })
    void remark_methodThatUsesAWovenObject_namesItUnlessItIsWovenToo(String method) throws Exception {
        assertThat(remark(method, false)).get().asString().contains("method Main.f", "gridspace-maven-plugin");
        assertThat(remark(method, true)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "void f(Cell c) { c.up(); }",
                "int f(Cell c) { return c.own; }",
                "Runnable f(Cell c) { return () -> c.n++; }",
                "void f(Cell c) { synchronized (this) { c.up(); } }"
            })
    void remark_methodThatNeedsNoWeaving_saysNothing(String method) throws Exception {
        assertThat(remark(method, false)).isEmpty();
    }
}
