import { describeActionLimit, formatActionCost } from "#src/core/advice/top-actions.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { truncateToWidth } from "#src/core/design/geometry/wrap-text.ts";
import { headlineTiles } from "#src/core/metrics/headline-tiles.ts";
import { checksum } from "#src/core/util/checksum.ts";
import { formatMultiple } from "#src/core/util/format.ts";
import { describeEffect } from "#src/core/what-if/format-effect.ts";
import manifest from "../../../../package.json" with { type: "json" };
import { type Block, type Blocks, caption, heading, lead, sizedTable, strong, text } from "../document.ts";
import { estimateHeight } from "../estimate-height.ts";
import { fontSizes, textArea } from "../page-layout.ts";
import type { ReportContext } from "../report-context.ts";
import { buildPageDiagram } from "../report-diagram.ts";
import { sloSection } from "./slos.ts";
import { verdictBanner } from "./verdict.ts";

/** In points. If the text leaves less than this for the diagram, the SLO table gets fewer rows. */
const minDiagramHeight = 280;
/** In points. It covers the diagram's margins and the error of `estimateHeight`. */
const reservedHeight = 22;

/** Builds page one: the verdict, the four key metrics, the diagram, the SLOs, and the top actions. */
export function firstPage(context: ReportContext): Blocks {
  const above = [...titleBlocks(context), verdictBanner(context), tiles(context)];
  const actions = actionSection(context);
  const layoutWith = (maxSloRows: number) => {
    const below = [...sloSection(context, maxSloRows), ...actions];
    return { below, height: textArea.height - reservedHeight - estimateHeight([...above, ...below]) };
  };
  const { below, height } = [8, 6, 4].map(layoutWith).find((each) => each.height >= minDiagramHeight) ?? layoutWith(3);
  const diagram = buildPageDiagram(context, { width: textArea.width, height: Math.max(height, minDiagramHeight / 2) });
  return [
    ...above,
    ...(context.design.nodes.size === 0 ? [] : [{ type: "pictures", items: [diagram] } as const]),
    ...below,
  ];
}

function titleBlocks({ design, report, writtenOn, whatIfEffects }: ReportContext): Blocks {
  const { status = "", authors = [], summary = "" } = design.about ?? {};
  const subtitle = [
    status,
    authors.join(", "),
    writtenOn,
    `${formatMultiple(report.load)} peak load`,
    `design ${checksum(printDesignFile(design)).slice(-8)}`,
    `Plimsoll ${manifest.version}`,
  ];
  return [
    heading(1, design.name, "top"),
    lead("subtitle", subtitle.filter((content) => content !== "").join(" · ")),
    ...text(truncateToWidth(summary.trim().replace(/\s+/g, " "), { size: fontSizes.body }, 2.8 * textArea.width)),
    ...(whatIfEffects.length === 0
      ? []
      : text(
          strong(`What if: ${whatIfEffects.map((effect) => describeEffect(design, effect)).join("; ")}.`),
          " All metrics below are for this scenario.",
        )),
  ];
}

function tiles({ design, report }: ReportContext): Block {
  const items = Object.values(headlineTiles(design, report, null)).map(
    ({ label, value, unit, subject = "", detail, status }) => ({
      label,
      value,
      unit,
      explanation: `${truncateToWidth(subject, { size: fontSizes.note }, 130)}${detail}`,
      tone: status,
    }),
  );
  return { type: "tiles", items };
}

function actionSection({ design, actions, scalingPlan }: ReportContext): Blocks {
  if (actions === undefined) return [];
  const growth = scalingPlan?.steps[0]?.p99Ms == null ? "" : " To prepare for growth, see the scaling plan.";
  return [
    heading(2, "Top actions"),
    ...text(actions.length === 0 ? `Plimsoll found no change to recommend at this load.${growth}` : ""),
    ...sizedTable(
      [
        ["#", 16],
        ["Action", 180],
        [actions.length > 1 ? "Benefit, after the actions above it" : "Benefit", 230],
        ["Cost", 84, "number"],
      ],
      actions.map((action, index) => [
        String(index + 1),
        { text: action.title, isStrong: true },
        action.benefit,
        formatActionCost(action),
      ]),
    ),
    ...caption(describeActionLimit(design)),
  ];
}
