import { useEffect, useState } from "react";
import type { Design } from "#src/core/design/document.ts";
import { showLogos } from "#src/editor/shared/components/use-logo.ts";
import { useImageTheme } from "#src/editor/shared/theme-choice.ts";
import { useSvgUrl } from "#src/editor/shared/use-svg-url.ts";
import { onResolved } from "#src/editor/widgets/schedule.ts";
import styles from "./import-dialog.module.css";
import type { ImportEngine, PreviewImage } from "./import-engine.ts";

interface PreviewDiagramProps {
  readonly engine: ImportEngine;
  readonly design: Design;
  readonly label: string;
}

/** The design as it will be imported. It shrinks to fit, and scrolls if its names would be too small to read. */
export function PreviewDiagram({ engine, design, label }: PreviewDiagramProps) {
  const theme = useImageTheme();
  const [image, setImage] = useState<PreviewImage | null>(null);
  useEffect(() => {
    const drawing = engine.call("draw", { design, theme, hasLogos: showLogos.isOn() });
    return onResolved(drawing, (response) => response.ok && setImage(response.value));
  }, [engine, design, theme]);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the arrow keys scroll it.
    <div className={styles["diagram"]} role="img" aria-label={label} tabIndex={0}>
      {image !== null && <SvgImage {...image} />}
    </div>
  );
}

function SvgImage({ svg, minSize }: PreviewImage) {
  return <img src={useSvgUrl(svg)} alt="" style={minSize} />;
}
