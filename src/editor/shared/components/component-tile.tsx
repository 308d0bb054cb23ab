import { memo, type ReactElement } from "react";
import { catalog } from "#library/catalog.ts";
import { iconKey } from "#library/icons.ts";
import {
  bareTile,
  cardCategoryOf,
  glyphSize,
  logoSize,
  squareTile,
  tileShapes,
  tileSize,
} from "#src/analysis/appearance/tile-shapes.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { kindIcons } from "../kind-assets.ts";
import styles from "./component-tile.module.css";
import { useLogoUrl } from "./use-logo.ts";

interface ComponentTileProps {
  /** The component type's ID. */
  readonly kind: string;
  /** The width and height in pixels. */
  readonly size: number;
  /** Selects the product logo or glyph variant. */
  readonly node?: DesignNode | undefined;
  /** "bare" shows a logo, or a glyph on a square, without the category's shape. */
  readonly variant?: "solid" | "soft" | "bare";
  readonly className?: string | undefined;
}

/** The category's shape with a product logo or the type's glyph. It's decorative, so put a label next to it. */
export const ComponentTile = memo(function ComponentTile(props: ComponentTileProps): ReactElement {
  const { kind, size, node, variant = "solid", className } = props;
  const definition = catalog.get(kind);
  const category = cardCategoryOf(definition?.category ?? "external");
  const logoUrl = useLogoUrl(node, definition);
  if (variant === "bare" && logoUrl !== null) return <BareLogo url={logoUrl} size={size} className={className} />;
  const { outline, rim, center } = variant === "bare" ? squareTile : tileShapes[category];
  const glyphStyle = variant === "soft" ? "soft" : "solid";
  const Glyph = kindIcons.get(iconKey(kind, node?.name ?? node?.id ?? ""));
  return (
    <svg
      className={classNames(styles["tile"], styles[logoUrl === null ? glyphStyle : "logo"], className)}
      data-category={category}
      width={size}
      height={size}
      viewBox={`0 0 ${tileSize} ${tileSize}`}
      aria-hidden="true"
    >
      <path className={styles["shape"]} d={outline} />
      {rim === undefined ? null : <path className={styles["rim"]} d={rim} />}
      {logoUrl !== null ? (
        <image
          href={logoUrl}
          x={center.x - logoSize / 2}
          y={center.y - logoSize / 2}
          width={logoSize}
          height={logoSize}
        />
      ) : Glyph === undefined ? null : (
        <g transform={`translate(${center.x - glyphSize / 2} ${center.y - glyphSize / 2})`}>
          <Glyph size={glyphSize} />
        </g>
      )}
    </svg>
  );
});

interface BareLogoProps {
  readonly url: string;
  readonly size?: number;
  readonly className?: string | undefined;
}

/** An icon on a light square, as `drawBareLogo` draws it. */
export function BareLogo({ url, size, className }: BareLogoProps): ReactElement {
  const inset = (tileSize - bareTile.logoSize) / 2;
  return (
    <svg className={className} width={size} height={size} viewBox={`0 0 ${tileSize} ${tileSize}`} aria-hidden="true">
      <rect width={tileSize} height={tileSize} rx={bareTile.radius} className={styles["backing"]} />
      <image href={url} x={inset} y={inset} width={bareTile.logoSize} height={bareTile.logoSize} />
    </svg>
  );
}
