package org.gridspace.console.program;

import java.net.MalformedURLException;
import java.net.URL;
import java.nio.file.Path;
import java.util.Collection;

/** Files as class loaders want them. Static functions. */
final class Places {
    private Places() {}

    static URL url(Path place) {
        try {
            return place.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new IllegalStateException(e); // every JDK knows file:
        }
    }

    static URL[] urls(Collection<Path> places) {
        return places.stream().map(Places::url).toArray(URL[]::new);
    }
}
