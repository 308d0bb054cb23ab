import { useEffect, useMemo, useState } from "react";
import type { SequenceLayout } from "#src/analysis/appearance/sequence/sequence-layout.ts";
import type { Design } from "#src/core/design/document.ts";
import { useLogos } from "#src/editor/shared/components/use-logo.ts";
import { useImageTheme } from "#src/editor/shared/theme-choice.ts";
import { onResolved } from "#src/editor/widgets/schedule.ts";
import { createFontEmbedder } from "#src/io/svg/embed-font.ts";
import { drawSequencePanes } from "#src/io/svg/sequence/draw-sequence.ts";

type Parts = ReturnType<typeof drawSequencePanes>;

/** The attributes of an `img`. */
interface PaneImage {
  readonly src: string;
  readonly width: number;
  readonly height: number;
}

type SequenceImages = Readonly<Record<keyof Parts, PaneImage | undefined>>;

const embedFont = createFontEmbedder();

export function useSequenceImages(design: Design, layout: SequenceLayout): SequenceImages {
  const theme = useImageTheme();
  const logos = useLogos(design);
  const parts = useMemo(() => drawSequencePanes(design, layout, { theme, logos }), [design, layout, theme, logos]);
  return {
    header: useImage(parts.header),
    body: useImage(parts.body),
    latencyHeader: useImage(parts.latencyHeader),
    latency: useImage(parts.latency),
  };
}

/** Returns the previous image until the next one is decoded, so that an edit never blanks the view. */
function useImage({ svg, box: { width, height } }: Parts["body"]): PaneImage | undefined {
  const [image, setImage] = useState<PaneImage>();
  useEffect(() => {
    const load = async (): Promise<PaneImage> => {
      const src = `data:image/svg+xml,${encodeURIComponent(await embedFont(svg).catch(() => svg))}`;
      await Object.assign(new Image(), { src })
        .decode()
        .catch(() => {});
      return { src, width, height };
    };
    return onResolved(load(), setImage);
  }, [svg, width, height]);
  return width === 0 ? undefined : image;
}
