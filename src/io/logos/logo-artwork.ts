export interface LogoArtwork {
  readonly width: number;
  readonly height: number;
  /** SVG elements, without an enclosing `<svg>`. */
  readonly body: string;
}

/** Artwork by logo ID. The build extracts it from the logo packages (see `scripts/vite-plugins/logos.mjs`). */
export const logoArtwork: Readonly<Record<string, LogoArtwork>> = {};
