import type { ReactElement } from "react";
import { type OutlinedContainer, shapeMarks } from "#src/analysis/appearance/marks/box-marks.ts";
import { canvasPalette } from "#src/analysis/appearance/palette.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import { BareLogo } from "#src/editor/shared/components/component-tile.tsx";
import { Marks } from "../marks.tsx";
import styles from "../nodes/node.module.css";

interface OutlinedBodyProps extends OutlinedContainer {
  readonly box: Box;
  readonly logoUrl: string | null;
  readonly isRenaming: boolean;
}

/** The SVG of a container that's drawn as a plain shape. */
export function OutlinedBody({ shape, iconSize, box, logoUrl, isRenaming }: OutlinedBodyProps): ReactElement {
  const marks = shapeMarks(shape, box, canvasPalette);
  return (
    <>
      <Marks marks={marks.slice(0, 1)} />
      {isRenaming ? null : (
        <g className={styles["outlineTitle"]} data-group-title>
          <Marks marks={marks.slice(1)} />
          {iconSize && logoUrl && <BareLogo url={logoUrl} size={iconSize} />}
        </g>
      )}
    </>
  );
}
