package org.gridspace.examples.thumbnails;

import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.InputStream;
import javax.imageio.ImageIO;
import javax.imageio.stream.MemoryCacheImageInputStream;
import javax.imageio.stream.MemoryCacheImageOutputStream;
import org.gridspace.task.GridFile;

/** Turns a picture into a thumbnail. Runs on a worker. Stateless. */
public final class Thumbnails {
    private Thumbnails() {}

    /** Returns a JPEG file whose longer side has at most the given number of pixels. Its name is the picture's plus {@code .jpg}. */
    public static GridFile of(GridFile picture, int side) throws IOException {
        BufferedImage image;
        try (InputStream in = picture.open()) {
            image = ImageIO.read(new MemoryCacheImageInputStream(in));
        }
        if (image == null) {
            throw new IOException("it is not a picture");
        }
        double scale = Math.min(1, (double) side / Math.max(image.getWidth(), image.getHeight()));
        int width = (int) Math.max(1, Math.round(scale * image.getWidth()));
        int height = (int) Math.max(1, Math.round(scale * image.getHeight()));
        do { // Interpolation reads only neighboring pixels, so larger steps would skip some.
            image = scaled(image, Math.max(width, image.getWidth() / 2), Math.max(height, image.getHeight() / 2));
        } while (image.getWidth() > width || image.getHeight() > height);
        BufferedImage small = image;
        return GridFile.write(picture.name() + ".jpg", out -> {
            try (var stream = new MemoryCacheImageOutputStream(out)) {
                ImageIO.write(small, "jpg", stream);
            }
        });
    }

    private static BufferedImage scaled(BufferedImage image, int width, int height) {
        var result = new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
        Graphics2D graphics = result.createGraphics();
        graphics.setRenderingHint(RenderingHints.KEY_INTERPOLATION, RenderingHints.VALUE_INTERPOLATION_BILINEAR);
        graphics.drawImage(image, 0, 0, width, height, Color.WHITE, null);
        graphics.dispose();
        return result;
    }
}
