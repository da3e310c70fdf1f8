package org.gridspace.cli.program;

import java.net.MalformedURLException;
import java.net.URL;
import java.nio.file.Path;
import java.util.Collection;

/** Converts class path entries to the URLs that class loaders expect. */
final class ClassPathUrls {
    private ClassPathUrls() {}

    static URL url(Path place) {
        try {
            return place.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new IllegalStateException(e); // every JDK supports file: URLs
        }
    }

    static URL[] urls(Collection<Path> places) {
        return places.stream().map(ClassPathUrls::url).toArray(URL[]::new);
    }
}
