package org.gridspace.cli.program;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.stream.Stream;

/**
 * Loads rarely needed tools from a directory outside the class path, so that they do not slow down other commands. The
 * tools are the Eclipse compiler and Maven's resolver. The Gridspace package that uses the resolver is also loaded
 * here. In an unpackaged build, the tools and that package are on the class path.
 */
final class ToolClassLoader extends URLClassLoader {
    private static final String MAVEN_PACKAGE = ToolClassLoader.class.getPackageName() + ".maven.";

    static {
        registerAsParallelCapable();
    }

    private ToolClassLoader(URL[] jars) {
        super(jars, ToolClassLoader.class.getClassLoader());
    }

    static ToolClassLoader open() {
        try {
            CodeSource own = ToolClassLoader.class.getProtectionDomain().getCodeSource();
            Path tools = Path.of(own.getLocation().toURI())
                    .resolveSibling("../tools")
                    .normalize();
            if (!Files.isDirectory(tools)) {
                return new ToolClassLoader(new URL[0]);
            }
            try (Stream<Path> jars = Files.list(tools)) {
                return new ToolClassLoader(ClassPathUrls.urls(jars.sorted().toList()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith(MAVEN_PACKAGE)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? defined(name) : loaded;
        }
    }

    private Class<?> defined(String name) throws ClassNotFoundException {
        try (InputStream in = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (in == null) {
                throw new ClassNotFoundException(name);
            }
            byte[] bytes = in.readAllBytes();
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }
}
