package org.gridspace.graph;

import java.awt.image.BufferedImage;
import java.awt.image.IndexColorModel;
import java.io.IOException;
import java.io.InvalidObjectException;
import java.lang.reflect.Array;
import org.jspecify.annotations.Nullable;

/**
 * Serialized in place of a {@link BufferedImage} of a standard type. Holds the image's size and pixels. Native code
 * trusts the fields of an image, so they are never set directly from a stream.
 */
final class Picture extends StandIn {
    private final int width;
    private final int height;
    private final int type;
    private final Object pixels;
    private final int @Nullable [] palette;
    private final int bits;

    private Picture(BufferedImage image) {
        width = image.getWidth();
        height = image.getHeight();
        type = image.getType();
        pixels = image.getRaster().getDataElements(0, 0, width, height, null);
        if (image.getColorModel() instanceof IndexColorModel colors) {
            palette = new int[colors.getMapSize()];
            colors.getRGBs(palette);
            bits = colors.getPixelSize();
        } else {
            palette = null;
            bits = 0;
        }
    }

    /** Returns a stand-in for the image, or the image itself if it has a custom type. */
    static Object of(Object object) {
        return object.getClass() == BufferedImage.class
                        && ((BufferedImage) object).getType() != BufferedImage.TYPE_CUSTOM
                ? new Picture((BufferedImage) object)
                : object;
    }

    @Override
    void checkUntrusted(AllowedClasses allowed) {
        // the image is built through its public API
    }

    @Override
    long allocatedBytes() {
        return Integer.BYTES
                * (Math.min((long) width * height, Array.getLength(pixels)) + (palette == null ? 0 : palette.length));
    }

    @Override
    Object original() throws IOException {
        if ((long) width * height > Array.getLength(pixels)) {
            throw new InvalidObjectException(
                    "an image of " + width + " x " + height + " pixels has too little content");
        }
        BufferedImage image = palette == null
                ? new BufferedImage(width, height, type)
                : new BufferedImage(width, height, type, colors(palette));
        image.getRaster().setDataElements(0, 0, width, height, pixels);
        return image;
    }

    private IndexColorModel colors(int[] of) {
        int transparent = -1;
        boolean hasAlpha = false;
        for (int i = 0; i < of.length; i++) {
            int alpha = of[i] >>> 24;
            transparent = alpha == 0 && transparent < 0 ? i : transparent;
            hasAlpha |= alpha != 0xff;
        }
        return new IndexColorModel(bits, of.length, of, 0, hasAlpha, transparent, java.awt.image.DataBuffer.TYPE_BYTE);
    }
}
