package org.gridspace.code;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;

class GeneratedClassesTest {
    /** Defines classes without offering their class files as resources, as the loaders of script engines do. */
    private static final class Making extends ClassLoader {
        Making() {
            super(GeneratedClassesTest.class.getClassLoader());
        }

        @Override
        public URL getResource(String name) {
            return null;
        }

        Class<?> make(Class<?> like) throws IOException {
            try (InputStream file = like.getResourceAsStream(
                    "/" + ClassFile.pathOf(like.getName().replace('.', '/')))) {
                byte[] bytes = file.readAllBytes();
                return defineClass(like.getName(), bytes, 0, bytes.length);
            }
        }
    }

    private static Supplier<String> closure() {
        return new Supplier<>() {
            @Override
            public String get() {
                return "";
            }
        };
    }

    @Test
    void fileOf_classOfAMethod_namesThatMethod() throws IOException {
        var maker = new Making();
        maker.make(GeneratedClassesTest.class);
        Class<?> made = maker.make(closure().getClass());

        var read = new ClassNode();
        new ClassReader(GeneratedClasses.fileOf(made).bytes()).accept(read, 0);

        assertThat(read.outerClass)
                .isEqualTo(GeneratedClassesTest.class.getName().replace('.', '/'));
        assertThat(read.outerMethod).isEqualTo("closure");
        assertThat(read.outerMethodDesc).isEqualTo("()Ljava/util/function/Supplier;");
    }
}
