import { catalog } from "#library/catalog.ts";
import { answerSaved } from "#src/analysis/advice/what-if/answer-saved.ts";
import { hasTraffic } from "#src/analysis/compile/journey-rates.ts";
import { journeySteps } from "#src/analysis/metrics/steps/journey-steps.ts";
import { refinedReport } from "#src/analysis/report/refined-report.ts";
import type { Design } from "#src/core/design/document.ts";
import { journeyLabel } from "#src/core/design/names.ts";
import type { RoutingReport } from "#src/core/results/journey-flow-report.ts";
import { definedFields, findById, runToEnd } from "#src/core/util/collections.ts";
import { embedInSvg } from "#src/io/embedded-design.ts";
import { allLogos } from "#src/io/logos/all-logos.ts";
import { defaultBackground, imageBackgrounds, imageThemes } from "#src/io/svg/image-options.ts";
import { proposalImage } from "#src/io/svg/proposal-image.ts";
import { type RenderOptions, renderSvg } from "#src/io/svg/render-svg.ts";
import { renderJourneySvg } from "#src/io/svg/sequence/render-sequence-svg.ts";
import { throwInvalidValue } from "./design-error.ts";
import { embeddedFileOf } from "./embedded-file.ts";
import { findFocusDiagram, findViewDiagram } from "./find-diagram.ts";
import { journeySequence } from "./journey-sequence.ts";
import { analysisOf } from "./results.ts";
import { originOf } from "./select-proposal.ts";
import { solvedStateOf } from "./solved-state.ts";
import type { DrawOptions } from "./types.ts";

function focusedJourney(design: Design, report: RoutingReport): Required<RenderOptions>["journey"] {
  const journey = design.journeys.get(design.shown?.view.journey ?? "");
  const flow = findById(report.journeys, journey?.id)?.flow;
  if (!journey || !flow) return null;
  return { name: journeyLabel(design, journey.id), isWrite: journey.operation === "write", path: journeySteps(flow) };
}

/** Analyzes a design and renders it as SVG, with the design embedded on request. */
export function drawDesign(design: Design, options: DrawOptions): string {
  const designFile = embeddedFileOf(design, options);
  const svg = drawImage(design, options);
  return designFile === undefined ? svg : embedInSvg(svg, designFile);
}

function drawImage(design: Design, options: DrawOptions): string {
  const {
    theme = "light",
    background = defaultBackground(theme),
    title = false,
    legend = false,
    allNumbers = false,
    journey,
    focus,
    view,
  } = options;
  if (!imageThemes.includes(theme)) throwInvalidValue("theme", `is ${theme}`, '"light" or "dark"');
  if (!imageBackgrounds.includes(background))
    throwInvalidValue("background", `is ${background}`, '"canvas", "white", or "transparent"');
  if (typeof title !== "string" && typeof title !== "boolean")
    throwInvalidValue("title", `is ${title}`, "a string or a boolean");
  if (typeof legend !== "boolean") throwInvalidValue("legend", `is ${legend}`, "a boolean");
  if (typeof allNumbers !== "boolean") throwInvalidValue("allNumbers", `is ${allNumbers}`, "a boolean");
  const [subject = "", other] = Object.keys(definedFields({ journey, focus, view }));
  const conflict = journey !== undefined && legend ? "legend" : other;
  if (conflict) throwInvalidValue(subject, `can't be combined with ${conflict}`, "only one of them");
  if (journey !== undefined) {
    const style = { theme, background, title, logos: allLogos, showMetrics: hasTraffic(design) };
    const solved = analysisOf(design, options, { withFlows: true });
    return renderJourneySvg(design, journeySequence(design, journey, solved), {
      ...style,
      nodes: solved.nodes,
    });
  }
  const diagram = focus === undefined ? findViewDiagram(design, view) : findFocusDiagram(design, focus);
  const state = solvedStateOf(design, options, { withFlows: focus !== undefined });
  const report = refinedReport(state);
  const { stored, proposal } = originOf(design);
  const { changes, caption = "" } = proposalImage(stored, proposal?.id ?? null, catalog);
  return renderSvg(diagram, catalog, report, {
    changes,
    answers: diagram.shown?.view.scenario ? runToEnd(answerSaved(state, false)) : undefined,
    journey: focus === undefined ? null : focusedJourney(diagram, report),
    theme,
    background,
    title: title === true ? design.name : title || caption,
    hasLegend: legend,
    fitsColumn: true,
    hasAllNumbers: allNumbers,
    logos: allLogos,
  });
}
