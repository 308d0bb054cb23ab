import { ChevronLeft, ChevronRight, ListOrdered, X } from "lucide-react";
import { type ReactNode, useCallback, useEffect, useEffectEvent, useLayoutEffect, useMemo, useRef } from "react";
import { catalog } from "#library/catalog.ts";
import { checkSavedQuestion } from "#src/analysis/compile/check-saved-question.ts";
import { questionOf, questionTitle } from "#src/analysis/what-if/saved-questions.ts";
import type { Scenario } from "#src/core/design/document.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { findById, joinNonEmpty } from "#src/core/util/collections.ts";
import { formatRateOf } from "#src/core/util/format.ts";
import { callAll } from "#src/core/util/listeners.ts";
import { formatLatency } from "#src/core/util/precision.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import { slideJourneySlice } from "#src/editor/shared/journeys/journey-highlight.ts";
import { useAnswer, useMarks } from "#src/editor/shared/use-answer.ts";
import { blastRadiusSlice, presentationSlice, setPresentation } from "#src/editor/ui-store/canvas-slices.ts";
import { type SlideControls, slideControlsSlice } from "#src/editor/ui-store/handler-slices.ts";
import { openQuestionSlice } from "#src/editor/ui-store/open-question.ts";
import { uiStore, usePublish, useUi } from "#src/editor/ui-store/ui-store.ts";
import { useDesign, useDiagram, useIsRedacted, useReport, useSession } from "#src/editor/ui-store/use-session.ts";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import { listen } from "#src/editor/widgets/listen.ts";
import { onNextFrame } from "#src/editor/widgets/schedule.ts";
import { viewExtent } from "#src/io/svg/view-labels.ts";
import { useCanvas, useCanvasTools } from "../canvas-context.ts";
import { fitToItems } from "../reveal-items.ts";
import { fitDiagram } from "../use-auto-fit.ts";
import { OutsideCounts } from "../views/outside-counts.tsx";
import { ComparisonSlide } from "./comparison-slide.tsx";
import styles from "./present.module.css";
import { ProposalSummary } from "./proposal-summary.tsx";
import { SlideList } from "./slide-list.tsx";
import { comparisonSlides, type Slide, slidesOf } from "./slides.ts";
import { useSlideKeys } from "./use-slide-keys.ts";

/** Presentation mode. Hides the editor UI, shows one slide at a time, and turns the pointer into a laser. */
export function PresentLayer() {
  const { session } = useCanvasTools();
  const slideIndex = useUi(presentationSlice, (presentation) => presentation?.slideIndex ?? 0);
  const isListed = useUi(presentationSlice, (presentation) => presentation?.isSlideListOpen === true);
  const design = useDesign();
  const report = useReport();
  const boxes = useCanvas((state) => state.boxes);
  const diagram = useDiagram();
  const openViewId = diagram.shown?.view.id;
  const stored = useSession((state) => state.stored);
  const proposalId = useSession((state) => state.proposalId);
  const openBoxes = proposalId === null ? boxes : null;
  const isRedacted = useIsRedacted();
  const hasMetrics = useSession(shouldShowMetrics) && !isRedacted;
  // The comparison slide opens the current design, so the open proposal can't decide whether that slide exists.
  const canCompare = useSession((state) => shouldShowMetrics({ ...state, design: stored })) && !isRedacted;
  const slides = useMemo(
    () => [...slidesOf(stored, openBoxes, openViewId), ...(canCompare ? comparisonSlides(stored) : [])],
    [stored, openBoxes, openViewId, canCompare],
  );
  const slide = slides[Math.min(slideIndex, slides.length - 1)];
  const showSlide = useCallback(
    (index: number) => {
      const next = slides[index];
      if (next !== undefined)
        setPresentation(session, { slideIndex: index, visibleIds: next.shown, isSlideListOpen: isListed });
    },
    [session, slides, isListed],
  );
  useLayoutEffect(
    () => setPresentation(session, { slideIndex, visibleIds: slide?.shown ?? null, isSlideListOpen: isListed }),
    [session, slideIndex, slide, isListed],
  );
  usePublish<string | null>(slideJourneySlice, slide?.journey ?? null);
  const leaveFullScreen = useFullScreen(() => setPresentation(session, null));
  const controls = useMemo(
    (): SlideControls => ({
      showView: (viewId) => showSlide(slides.findIndex(({ view }) => (view?.id ?? null) === viewId)),
      leaveFullScreen,
    }),
    [slides, showSlide, leaveFullScreen],
  );
  usePublish(slideControlsSlice, controls);
  useSlideKeys(slideIndex, slides.length, showSlide);
  useSlideInView(slideIndex, slide);
  useLayoutEffect(() => {
    const slideProposalId = slide?.proposal?.id ?? null;
    if (slideProposalId !== proposalId) session.openProposal(slideProposalId);
    if (slide?.view?.id !== openViewId) session.openView(slide?.view);
  });
  useLaserTool();
  // A question that the presenter asks replaces the slide's.
  const isAsking = useUi(openQuestionSlice) !== null;
  if (slide === undefined) return null;
  const scenario = !isRedacted && !isAsking && design.scenarios.get(slide.view?.scenario ?? "");
  const problem = scenario ? checkSavedQuestion(design, catalog, scenario) : null;
  const summary =
    problem?.message ??
    joinNonEmpty(
      [
        formatJourneySummary(report, slide.journey ?? slide.view?.journey),
        diagram.shown && viewExtent(diagram, report),
      ],
      " · ",
    );
  return (
    <>
      {slide.isComparison ? (
        <ComparisonSlide name={slide.name} />
      ) : (
        <section
          className={styles["title"]}
          aria-label="Slide"
          aria-live="polite"
          data-over-drawing={slide.proposal && ""}
        >
          {stored.proposals.size > 0 && slide.proposal === undefined && <p>Current design</p>}
          <h2>{slide.name}</h2>
          {slide.proposal && (
            <ProposalSummary key={slide.proposal.id} proposal={slide.proposal} hasMetrics={hasMetrics} />
          )}
          {scenario && !problem ? <SlideAnswer key={scenario.id} scenario={scenario} /> : summary && <p>{summary}</p>}
        </section>
      )}
      {diagram.shown && <OutsideCounts />}
      {isListed ? <SlideList slides={slides} currentIndex={slideIndex} onShow={showSlide} /> : null}
      <div className={styles["dots"]} role="toolbar" aria-label="Slides">
        <IconButton
          label="All slides"
          icon={<ListOrdered />}
          size="small"
          aria-expanded={isListed}
          onClick={() => setPresentation(session, { slideIndex, visibleIds: slide.shown, isSlideListOpen: !isListed })}
        />
        <IconButton
          label="Previous slide"
          icon={<ChevronLeft />}
          size="small"
          aria-disabled={slideIndex === 0}
          onClick={() => showSlide(slideIndex - 1)}
        />
        {slides.length > 1
          ? slides.map(({ name }, index) => (
              <button
                // biome-ignore lint/suspicious/noArrayIndexKey: Slides have no ID.
                key={index}
                type="button"
                className={styles["dot"]}
                aria-label={`${index + 1}: ${name}`}
                aria-current={index === slideIndex ? "step" : undefined}
                onClick={() => showSlide(index)}
              />
            ))
          : null}
        <IconButton
          label="Next slide"
          icon={<ChevronRight />}
          size="small"
          aria-disabled={slideIndex >= slides.length - 1}
          onClick={() => showSlide(slideIndex + 1)}
        />
        <IconButton
          label="Exit presentation"
          icon={<X />}
          size="small"
          onClick={() => setPresentation(session, null)}
        />
      </div>
    </>
  );
}

/** States the answer to a what-if view's question, and marks it on the canvas. */
function SlideAnswer({ scenario }: { readonly scenario: Scenario }): ReactNode {
  const { session } = useCanvasTools();
  const question = questionOf(scenario);
  const { answer } = useAnswer(question);
  useMarks(answer);
  useEffect(() => () => uiStore(session).set(blastRadiusSlice, null), [session]);
  return <p>{`${questionTitle(session.getDesign(), question)}: ${answer?.result ?? "…"} ${answer?.reason ?? ""}`}</p>;
}

/** Formats a journey's rate and latency, such as "60 req/s · p99 47 ms". Returns null if it has no traffic. */
function formatJourneySummary(report: AnalysisReport | null, id: string | undefined): string | null {
  const journey = findById(report?.journeys, id);
  if (journey === undefined || journey.offeredPerSecond === 0) return null;
  const { p99 } = journey.latencyMs;
  const rate = formatRateOf(journey.offeredPerSecond);
  return p99 === null ? rate : `${rate} · p99 ${formatLatency(p99, journey.targets)}`;
}

function useSlideInView(index: number, slide: Slide | undefined): void {
  const tools = useCanvasTools();
  // Restore the view and the viewport when the presentation ends. This runs before the first slide opens its view.
  useLayoutEffect(() => {
    const { shown } = tools.session.getDiagram();
    const { proposalId } = tools.session.getState();
    const before = tools.view.viewport();
    return () => {
      // Otherwise, the last slide's tab would remember its full-screen viewport.
      if (tools.session.getDiagram().shown?.view.id !== shown?.view.id) fitDiagram(tools, undefined, true);
      tools.session.openProposal(proposalId);
      tools.session.openView(shown?.view);
      tools.view.setViewport(before);
    };
  }, [tools]);
  // Removed items appear after their slide does.
  const removedCount = useCanvas(({ removedBoxes }) => removedBoxes.size);
  const currentSlide = useRef(slide);
  currentSlide.current = slide;
  // biome-ignore lint/correctness/useExhaustiveDependencies: Refit when the slide changes, not on every edit.
  useEffect(() => {
    // Wait one frame for the editor UI to be hidden.
    return onNextFrame(() => fitToItems(tools, currentSlide.current?.fitIds ?? []));
  }, [tools, index, removedCount]);
}

/**
 * Keeps the laser pointer active. A click still selects a component, so the presenter can run a what-if scenario live.
 */
function useLaserTool(): void {
  const { session } = useCanvasTools();
  const tool = useSession((state) => state.tool);
  useEffect(() => {
    if (tool === "select") session.setTool("laser");
  }, [session, tool]);
  useEffect(() => () => session.setTool("select"), [session]);
}

/** Moving the pointer within this many pixels of the bottom reveals quick add and the load slider. */
const bottomRevealZone = 120;

/**
 * Enters full screen and sets `data-presenting` on the page, which hides the editor UI. Returns a function that leaves
 * full screen without calling `onExit`.
 */
function useFullScreen(onExit: () => void): () => void {
  const hasLeft = useRef(false);
  const exit = useEffectEvent(() => hasLeft.current || onExit());
  useLayoutEffect(() => {
    const page = document.documentElement;
    page.dataset["presenting"] = "";
    // Clear focus so that keys control the slides and no node shows a focus ring.
    if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
    const onMove = ({ clientY }: PointerEvent) => {
      page.dataset["presenting"] = clientY > innerHeight - bottomRevealZone ? "used" : "";
    };

    // If the browser denies full screen, present in the window.
    page.requestFullscreen?.().catch(() => {});
    const stops = [
      listen(window, "pointermove", onMove),
      listen(document, "fullscreenchange", () => document.fullscreenElement === null && exit()),
    ];
    return () => {
      callAll(stops);
      delete page.dataset["presenting"];
      exitFullScreen();
    };
  }, []);
  return useCallback(() => {
    hasLeft.current = true;
    exitFullScreen();
  }, []);
}

function exitFullScreen(): void {
  if (document.fullscreenElement !== null) void document.exitFullscreen().catch(() => {});
}
