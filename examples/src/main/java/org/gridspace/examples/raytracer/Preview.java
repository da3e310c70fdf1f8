package org.gridspace.examples.raytracer;

import net.jini.core.entry.Entry;
import org.jspecify.annotations.Nullable;

/**
 * A space entry that holds a partly rendered image, which the web console displays. The space contains one such entry
 * for each image name.
 */
public final class Preview implements Entry {
    private static final long serialVersionUID = 1L;

    /** The name of the image. */
    public @Nullable String name;

    /** The image encoded as a PNG file. */
    public byte @Nullable [] png;

    /** Creates a template that matches every preview. */
    public Preview() {}

    Preview(@Nullable String name, byte @Nullable [] png) {
        this.name = name;
        this.png = png;
    }
}
