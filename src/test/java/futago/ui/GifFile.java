package futago.ui;

import java.awt.image.BufferedImage;
import java.awt.image.DataBuffer;
import java.awt.image.IndexColorModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;
import javafx.scene.image.WritableImage;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageTypeSpecifier;
import javax.imageio.ImageWriter;
import javax.imageio.metadata.IIOMetadata;
import javax.imageio.metadata.IIOMetadataNode;
import javax.imageio.stream.ImageOutputStream;

/// Writes snapshots as an animated GIF that repeats forever.
public final class GifFile implements AutoCloseable {
  private final ImageWriter writer = ImageIO.getImageWritersByFormatName("gif").next();
  private final ImageOutputStream output;

  public GifFile(Path file) throws IOException {
    Files.deleteIfExists(file);
    output = ImageIO.createImageOutputStream(file.toFile());
    writer.setOutput(output);
    writer.prepareWriteSequence(null);
  }

  /// Adds a frame that is shown for the given time.
  public void add(WritableImage frame, Duration shown) throws IOException {
    BufferedImage picture = indexed(PngFile.pixelsOf(frame));
    IIOMetadata metadata = writer.getDefaultImageMetadata(new ImageTypeSpecifier(picture), null);
    var root = new IIOMetadataNode(metadata.getNativeMetadataFormatName());
    var control = new IIOMetadataNode("GraphicControlExtension");
    Map.of(
            "disposalMethod", "none",
            "userInputFlag", "FALSE",
            "transparentColorFlag", "FALSE",
            "transparentColorIndex", "0",
            "delayTime", Long.toString(shown.toMillis() / 10))
        .forEach(control::setAttribute);
    root.appendChild(control);
    root.appendChild(repeatForever());
    metadata.mergeTree(root.getNodeName(), root);
    writer.writeToSequence(new IIOImage(picture, null, metadata), null);
  }

  /// Uses the most frequent colors as the palette, so that flat areas keep their exact color.
  private static BufferedImage indexed(BufferedImage picture) {
    int width = picture.getWidth();
    int[] pixels = picture.getRGB(0, 0, width, picture.getHeight(), null, 0, width);
    int[] palette =
        Arrays.stream(pixels)
            .boxed()
            .collect(Collectors.groupingBy(color -> color, Collectors.counting()))
            .entrySet()
            .stream()
            .sorted(Map.Entry.<Integer, Long>comparingByValue().reversed())
            .limit(256)
            .mapToInt(Map.Entry::getKey)
            .toArray();
    var colors =
        new IndexColorModel(8, palette.length, palette, 0, false, -1, DataBuffer.TYPE_BYTE);
    var indexed =
        new BufferedImage(width, picture.getHeight(), BufferedImage.TYPE_BYTE_INDEXED, colors);
    indexed.setRGB(0, 0, width, picture.getHeight(), pixels, 0, width);
    return indexed;
  }

  private static IIOMetadataNode repeatForever() {
    var loop = new IIOMetadataNode("ApplicationExtension");
    loop.setAttribute("applicationID", "NETSCAPE");
    loop.setAttribute("authenticationCode", "2.0");
    loop.setUserObject(new byte[] {1, 0, 0});
    var extensions = new IIOMetadataNode("ApplicationExtensions");
    extensions.appendChild(loop);
    return extensions;
  }

  @Override
  public void close() throws IOException {
    writer.endWriteSequence();
    writer.dispose();
    output.close();
  }
}
