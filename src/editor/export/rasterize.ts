import { computeImageSize, type ImageSize } from "#src/io/image-size.ts";
import { withoutLinks } from "#src/io/svg/draw-links.ts";
import { embedFont } from "#src/io/svg/embed-font.ts";

export interface RasterImage extends ImageSize {
  readonly png: Blob;
}

/**
 * Converts a diagram SVG to PNG. Embeds the font first, because an SVG image can't load external resources. Rejects if
 * the browser can't render it.
 */
export async function rasterize(svg: string, scale: number): Promise<RasterImage> {
  const url = URL.createObjectURL(new Blob([await embedFont(withoutLinks(svg))], { type: "image/svg+xml" }));
  try {
    const image = new Image();
    image.src = url;
    await image.decode();
    const size = computeImageSize(image.naturalWidth, image.naturalHeight, scale);
    const canvas = document.createElement("canvas");
    canvas.width = size.width;
    canvas.height = size.height;
    const context = canvas.getContext("2d");
    if (context === null) throw new Error("The browser can't create a canvas this large.");
    context.drawImage(image, 0, 0, size.width, size.height);
    return { ...size, png: await encodePng(canvas) };
  } finally {
    URL.revokeObjectURL(url);
  }
}

function encodePng(canvas: HTMLCanvasElement): Promise<Blob> {
  return new Promise((resolve, reject) => {
    canvas.toBlob((blob) => {
      if (blob === null) reject(new Error("The browser can't render an image this large."));
      else resolve(blob);
    }, "image/png");
  });
}
