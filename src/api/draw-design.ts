import { catalog } from "#library/catalog.ts";
import { type Focus, focusViewOf } from "#src/core/appearance/focus-view.ts";
import { withLayout } from "#src/core/appearance/with-layout.ts";
import { hasTraffic } from "#src/core/compile/journey-rates.ts";
import type { Design } from "#src/core/design/document.ts";
import { journeySteps } from "#src/core/metrics/diagrams/journey-steps.ts";
import type { RoutingReport } from "#src/core/results/journey-flow-report.ts";
import { findById } from "#src/core/util/collections.ts";
import { allLogos } from "#src/io/logos/logo-of.ts";
import { defaultBackground, imageBackgrounds, imageThemes } from "#src/io/svg/image-options.ts";
import { type RenderOptions, renderSvg } from "#src/io/svg/render-svg.ts";
import { renderJourneySvg } from "#src/io/svg/sequence/render-sequence-svg.ts";
import { throwInvalidValue } from "./design-error.ts";
import { findFocus } from "./find-focus.ts";
import { journeySequence } from "./journey-sequence.ts";
import { analysisOf } from "./results.ts";
import type { DrawOptions } from "./types.ts";

function focusOptions(design: Design, report: RoutingReport, focus: Focus): Pick<RenderOptions, "focus" | "journey"> {
  const view = focusViewOf(design, catalog, focus, report);
  if (view === null) throwInvalidValue("focus", "has no components", "a component, a journey, or a group with members");
  const journey = "journeyId" in focus ? design.journeys.get(focus.journeyId) : undefined;
  const flow = findById(report.journeys, journey?.id)?.flow;
  return {
    focus: { ...view, design: withLayout(view.design) },
    journey: flow ? { name: view.subject, isWrite: journey?.operation === "write", path: journeySteps(flow) } : null,
  };
}

/** Analyzes a design and renders it as SVG. `withSource` embeds the design file. */
export function drawDesign(design: Design, options: DrawOptions, withSource: boolean): string {
  const {
    theme = "light",
    background = defaultBackground(theme),
    title = false,
    legend = false,
    allNumbers = false,
  } = options;
  if (!imageThemes.includes(theme)) throwInvalidValue("theme", `is ${theme}`, '"light" or "dark"');
  if (!imageBackgrounds.includes(background))
    throwInvalidValue("background", `is ${background}`, '"canvas", "white", or "transparent"');
  if (typeof title !== "string" && typeof title !== "boolean")
    throwInvalidValue("title", `is ${title}`, "a string or a boolean");
  if (typeof legend !== "boolean") throwInvalidValue("legend", `is ${legend}`, "a boolean");
  if (typeof allNumbers !== "boolean") throwInvalidValue("allNumbers", `is ${allNumbers}`, "a boolean");
  if (options.journey !== undefined) {
    if (options.focus !== undefined || legend)
      throwInvalidValue("journey", `can't be combined with ${legend ? "legend" : "focus"}`, "only one of them");
    const style = { theme, background, title, logos: allLogos, withSource, showMetrics: hasTraffic(design) };
    const solved = analysisOf(design, options, { withFlows: true });
    return renderJourneySvg(design, journeySequence(design, options.journey, solved), {
      ...style,
      nodes: solved.nodes,
    });
  }
  const focus = options.focus === undefined ? null : findFocus(design, options.focus);
  const report = analysisOf(design, options, { withFlows: focus !== null });
  return renderSvg(design, catalog, report, {
    ...(focus && focusOptions(design, report, focus)),
    theme,
    background,
    title: title === true ? design.name : title || "",
    hasLegend: legend,
    hasAllNumbers: allNumbers,
    logos: allLogos,
    withSource,
  });
}
