import { memo } from "react";
import type { Position } from "#src/core/design/document.ts";
import { headLength, headPaths, shortenEnd, tipOf } from "#src/core/design/geometry/arrow-heads.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import { roundedPath } from "#src/core/design/geometry/edge-routing.ts";
import { textWidth } from "#src/core/design/geometry/text-width.ts";
import type { ImportPreview } from "#src/io/import/import-preview.ts";
import type { RenderedDiagram } from "#src/io/svg/render-svg.ts";
import styles from "./preview-diagram.module.css";
import { hasUsefulLines, listItems, type SelectedItem } from "./selected-item.ts";

interface DiagramMarksProps {
  readonly diagram: RenderedDiagram;
  readonly preview: ImportPreview;
  readonly isOverview: boolean;
  readonly selected: SelectedItem | null;
}

/** In canvas units. */
const footer = { inset: 11, baseline: 64, fontSize: 12, monospaceCharWidth: 6.65 } as const;

/**
 * Draws each card's source, the guess and change tags, and the selection on top of the diagram's image. Elements with
 * `data-item` select that item if clicked.
 */
export const DiagramMarks = memo(function DiagramMarks({ diagram, preview, isOverview, selected }: DiagramMarksProps) {
  const items = listItems(preview).toReversed();
  const itemByNode = new Map(items.flatMap(({ id, nodeId }) => (nodeId === undefined ? [] : [[nodeId, id] as const])));
  const itemByEdge = new Map(items.flatMap(({ id, edgeId }) => (edgeId === undefined ? [] : [[edgeId, id] as const])));
  const found = new Map(preview.found.map((component) => [component.nodeId, component]));
  const changes = new Map(preview.changes?.flatMap(({ nodeId, change, isOn }) => (isOn ? [[nodeId, change]] : [])));
  const guessLocations = new Map(preview.guessed.map(({ nodeId, at }) => [nodeId, at]));
  const hasLines = hasUsefulLines(preview);
  const selectedRoute = diagram.routes.get(selected?.edgeId ?? "");
  const selectedLabel = isOverview ? null : labelBox(diagram, selected?.edgeId ?? "");
  return (
    <>
      {[...itemByEdge].map(([edgeId, item]) => {
        const [route, label] = [diagram.routes.get(edgeId), labelBox(diagram, edgeId)];
        return (
          <g key={edgeId} data-item={item}>
            {route !== undefined && <path className={styles["hitLine"]} d={roundedPath(route.points)} />}
            {label !== null && !isOverview && <rect className={styles["hitBox"]} {...label} />}
          </g>
        );
      })}
      {selectedRoute !== undefined && <SelectedLine points={selectedRoute.points} gap={selectedLabel} />}
      {selectedLabel !== null && <rect className={styles["selectedLabel"]} {...selectedLabel} rx={11} />}
      {[...diagram.cards].map(([nodeId, box]) => {
        const component = found.get(nodeId);
        const tag = changes.get(nodeId) ?? (component?.isGuess === true ? "guess" : undefined);
        const at = component?.at ?? guessLocations.get(nodeId);
        const line = at === undefined || !hasLines ? "" : `line ${at.line}`;
        return (
          <g key={nodeId} data-item={itemByNode.get(nodeId)}>
            <rect
              className={styles["card"]}
              data-tag={tag}
              data-selected={selected?.nodeId === nodeId || undefined}
              {...box}
              rx={10}
            />
            {!isOverview && <CardFooter box={box} caption={component?.caption ?? ""} line={line} />}
            {tag !== undefined && <CardTag box={box} tag={tag} isOverview={isOverview} />}
          </g>
        );
      })}
    </>
  );
});

export function labelBox({ labels }: RenderedDiagram, edgeId: string): Box | null {
  const placement = labels.get(edgeId);
  if (placement === undefined) return null;
  const { center, shape } = placement;
  const { width, height } = shape.chip ?? shape;
  return { x: center.x - width / 2, y: center.y - shape.height / 2, width, height };
}

/** The label is part of the image below, so the line leaves a `gap` for it. */
function SelectedLine({ points, gap }: { readonly points: readonly Position[]; readonly gap: Box | null }) {
  const length = headLength(2.2);
  const [path, tip] = [roundedPath(shortenEnd(points, length - 1)), tipOf(points)];
  const hole = gap === null ? "" : `M${gap.x} ${gap.y}h${gap.width}v${gap.height}h${-gap.width}z`;
  return (
    <g className={styles["selectedLine"]} clipPath="url(#import-label-gap)">
      <clipPath id="import-label-gap">
        <path clipRule="evenodd" d={`M-99999 -99999H99999V99999H-99999z${hole}`} />
      </clipPath>
      <path d={path} fill="none" strokeWidth={9} opacity={0.11} />
      <path d={path} fill="none" strokeWidth={2.2} />
      {tip !== null && (
        <path
          d={headPaths.filled}
          stroke="none"
          transform={`translate(${tip.x} ${tip.y}) rotate(${tip.degrees}) scale(${length})`}
        />
      )}
    </g>
  );
}

function CardFooter({ box, caption, line }: { readonly box: Box; readonly caption: string; readonly line: string }) {
  const y = box.y + footer.baseline;
  const space = box.width - 2 * footer.inset - (line === "" ? 0 : textWidth(line, footer.fontSize) + 6);
  const maxChars = Math.floor(space / footer.monospaceCharWidth);
  // An image's registry and path say less than its name.
  const short = caption.length > maxChars ? caption.slice(caption.lastIndexOf("/") + 1) : caption;
  return (
    <>
      <text className={styles["caption"]} x={box.x + footer.inset} y={y}>
        {short.length > maxChars ? `${short.slice(0, maxChars - 1)}…` : short}
      </text>
      <text className={styles["line"]} x={box.x + box.width - footer.inset} y={y}>
        {line}
      </text>
    </>
  );
}

const tagMarks = { guess: "?", added: "+", changed: "~", removed: "−" } as const;

interface CardTagProps {
  readonly box: Box;
  readonly tag: keyof typeof tagMarks;
  readonly isOverview: boolean;
}

function CardTag({ box, tag, isOverview }: CardTagProps) {
  const width = textWidth(tag, 12) + 31;
  // A compact card has larger text, and its instance count is at the top right.
  const transform = isOverview
    ? `translate(${box.x + 6} ${box.y - 22}) scale(1.5)`
    : `translate(${box.x + box.width - 6 - width} ${box.y - 13})`;
  return (
    <g className={styles["tag"]} data-tag={tag} transform={transform}>
      <rect width={width} height={22} rx={11} />
      <circle cx={11} cy={11} r={7} />
      <text className={styles["tagMark"]} x={11} y={15}>
        {tagMarks[tag]}
      </text>
      <text x={22} y={15}>
        {tag}
      </text>
    </g>
  );
}
