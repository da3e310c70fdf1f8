package org.gridspace.weaving;

import static org.assertj.core.api.Assertions.assertThat;

import javax.tools.JavaCompiler;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** Tests which loops are recognized as waiting for other threads, in the output of both compilers. */
class SpinLoopWeaverTest {
    private static final String CELL =
            "class Cell extends SharedObject { volatile boolean on, off; volatile int n; volatile int[] a; Cell next; int get() { return n; } }\n";

    private static long spinsIn(JavaCompiler compiler, String body) throws Exception {
        var program = WovenProgram.of(
                compiler,
                CELL + "class Main { static int k; static void run() {} static void f(Cell c, Cell d, int me) { " + body
                        + " } }",
                "--release",
                "17");
        program.run(); // makes the JVM verify the bytecode
        var main = new ClassNode();
        new ClassReader(program.woven.get("Main").classFile()).accept(main, 0);
        return main.methods.stream()
                .flatMap(method -> java.util.Arrays.stream(method.instructions.toArray()))
                .filter(each -> each instanceof MethodInsnNode call && call.name.equals("spins"))
                .count();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "while (!c.on) ;",
                "while (c.on && c.n == me) { }",
                "do { } while (!c.on || d.off);",
                "while (c.n != 0 && (c.n < d.n || c.n == d.n && me > 1)) Thread.yield();",
                "int x; do { x = c.a[me]; } while (x != 5); d.n = x;",
                "for (;;) { int s = c.n; if ((s & 1) != 0) continue; d.n = s; return; }",
                "for (;;) { if (c.on) { d.n++; break; } }",
                "synchronized (d) { while (c.next == null) Thread.onSpinWait(); }",
                "while (c.get() == 0) Thread.onSpinWait();"
            })
    void weave_loopThatOnlyLooks_waitsForNews(String body) throws Exception {
        assertThat(spinsIn(WovenProgram.javac(), body)).isPositive();
        assertThat(spinsIn(WovenProgram.ecj(), body)).isPositive();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "for (int i = 0; i < c.n; i++) { }",
                "while (!c.on) d.n++;",
                "while (!c.on) k++;",
                "while (c.get() == 0) { }",
                "int x = 0; while (x < c.n) { x = x + 1; }",
                "Cell each = c; while (each.n != 0) { each = each.next; }",
                "for (;;) { for (int i = 0; i < 3; i++) { } if (c.on) return; }"
            })
    void weave_loopThatMayEndByItself_goesOn(String body) throws Exception {
        assertThat(spinsIn(WovenProgram.javac(), body)).isZero();
        assertThat(spinsIn(WovenProgram.ecj(), body)).isZero();
    }
}
