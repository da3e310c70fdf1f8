package org.gridspace.weaving;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that weaving does not change the behavior of multithreaded programs, each compiled with two compilers. */
class SharedMemoryWeaverTest {
    /** The source of a class that starts threads and waits for them. */
    private static final String THREADS = """
            class Threads {
                static void run(int count, IntConsumer each) throws Exception {
                    var failure = new AtomicReference<Throwable>();
                    var all = new ArrayList<Thread>();
                    for (int i = 0; i < count; i++) {
                        int number = i;
                        var thread = new Thread(() -> {
                            try {
                                each.accept(number);
                            } catch (Throwable e) {
                                failure.set(e);
                            }
                        });
                        all.add(thread);
                        thread.start();
                    }
                    for (Thread thread : all) {
                        thread.join();
                    }
                    if (failure.get() != null) {
                        throw new IllegalStateException(failure.get());
                    }
                }
            }
            """;

    static Stream<Arguments> programs() {
        return Programs.ALL.entrySet().stream()
                .flatMap(each -> Stream.of("javac", "ecj").map(compiler -> Arguments.of(each.getKey(), compiler)));
    }

    @ParameterizedTest(name = "{0} by {1}")
    @MethodSource("programs")
    void weave_threadedProgram_doesAsItDoesUnwoven(String name, String by) throws Exception {
        JavaCompiler compiler = by.equals("ecj") ? WovenProgram.ecj() : WovenProgram.javac();
        Programs.Program program = Programs.ALL.get(name);
        WovenProgram woven = WovenProgram.of(compiler, program.source() + THREADS, "--release", "25");
        assertThat(woven.run()).isEqualTo(program.result());
    }
}
