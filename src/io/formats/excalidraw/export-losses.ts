import { catalog } from "#library/catalog.ts";
import { drawnStyleOf } from "#src/analysis/appearance/styled-edges.ts";
import type { StyledItem } from "#src/core/design/style/item-style.ts";
import { type Block, parseNote } from "#src/core/design/text/markdown.ts";
import { linkedViewId } from "#src/core/design/text/parse-link.ts";
import { describeLosses, type Loss } from "../drawing/losses.ts";
import { describeExportLosses, type ExportedItem, hasFormatting } from "../export-losses.ts";
import type { ExportInput } from "../formats.ts";

/** Everything visible in a design that only Excalidraw can't show, with the most noticeable first. */
const losses: readonly Loss<ExportedItem>[] = [
  {
    noun: "line label",
    outcome: "moved to the middle of the line",
    applies: ({ item }) =>
      ("course" in item && item.course?.labelOffset !== undefined) ||
      ("labelAt" in item && Math.abs((item.labelAt ?? 0.5) - 0.5) > 0.1),
  },
  {
    noun: "label",
    outcome: "exported without bold text or other formatting",
    applies: ({ item }) =>
      ("bold" in item && item.bold === true) ||
      hasMarkdownStyles(item) ||
      ("drawnText" in item && item.drawnText !== undefined && hasFormatting(item.drawnText)),
  },
  {
    noun: "wide line",
    outcome: "exported as a single line",
    applies: ({ item }) => "exactStroke" in item && item.exactStroke?.band !== undefined,
  },
  {
    noun: "replication line",
    outcome: "exported as one thick line",
    applies: ({ item, design }) =>
      "source" in item && !item.dash && drawnStyleOf(design, catalog, item.id) === "double",
  },
  {
    noun: "shape",
    outcome: "exported with less rounded corners",
    applies: ({ item }) => "cornerRadius" in item && !isCylinder(item) && isTooRound(item),
  },
  {
    noun: "colored icon",
    outcome: "exported with the color only in the name",
    applies: ({ item }) => "kind" in item && item.cardStyle === "icon" && item.highlight !== undefined,
  },
  {
    noun: "link",
    outcome: "left out, because Excalidraw has no views",
    applies: ({ item }) => "link" in item && linkedViewId(item.link) !== undefined,
  },
];

export function describeExcalidrawLosses({ design }: ExportInput): string[] {
  const viewLoss = { noun: "view", outcome: "not shown, because Excalidraw has no pages", applies: () => true };
  return [...describeLosses([viewLoss], [...design.views.values()]), ...describeExportLosses(design, losses)];
}

function isCylinder(item: StyledItem): boolean {
  return ("shape" in item && item.shape === "cylinder") || ("outline" in item && item.outline === "cylinder");
}

/** Excalidraw limits a radius to a quarter of the shorter side. */
function isTooRound({ cornerRadius = 0, size }: Exclude<StyledItem, { source: string }>): boolean {
  return size !== undefined && cornerRadius > Math.min(size.width, size.height) / 4 + 1;
}

function hasMarkdownStyles(item: StyledItem): boolean {
  const isMarkdown = "type" in item && /note|text/.test(item.type) && (item.fontSize ?? item.shape) === undefined;
  return isMarkdown && parseNote(item.text ?? "").some(isFormatted);
}

function isFormatted(block: Block): boolean {
  if (block.type === "list") return block.items.some(({ blocks }) => blocks.some(isFormatted));
  if (block.type === "table" || block.type === "heading") return true;
  return block.spans.some(({ isBold, isItalic, isCode }) => isBold || isItalic || isCode);
}
