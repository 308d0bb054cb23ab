import type { IncrementalReport, startRiskChecks } from "#src/core/analysis/full-report.ts";
import { loadCurve, loadsAt, type PreparedAnalysis, reportInSteps } from "#src/core/compile/analyze.ts";
import type { Catalog } from "#src/core/compile/resolve/resolved-design.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { GenerationalCache } from "#src/core/util/generational-cache.ts";
import { once } from "#src/core/util/once.ts";
import { analysisWithEffects } from "#src/core/what-if/scenario-analysis.ts";
import {
  type AnalysisRequest,
  type AnalysisResponse,
  allDetails,
  type LoadRequest,
} from "#src/editor/session/ports.ts";
import {
  type CheckedReport,
  type CurveJob,
  cacheKeyOf,
  type PreparedDesign,
  type ReportJob,
  type RuleCheckJob,
} from "./analysis-jobs.ts";
import type { AnalysisMessage } from "./analysis-protocol.ts";
import { createBackgroundRefiner } from "./background-refiner.ts";
import { createResponseEncoder, type EncodedResponse } from "./report-patches.ts";

export interface AnalysisLoopOptions {
  readonly catalog: Catalog;
  readonly post: (response: EncodedResponse) => void;
  /** Yields to the event loop, so that queued messages are handled between computations. */
  readonly yieldToEventLoop: () => Promise<void>;
  readonly nowMs: () => number;
}

/** A design's first report waits at most this long for the search that finds its load limit. */
const loadLimitBudgetMs = 30;
/**
 * If a report takes longer than this (half a 60 Hz frame), the quick load metrics are sent first and the full report
 * follows.
 */
const reportBudgetMs = 8;

/** Risk checks run for at most this long (half a 60 Hz frame) before a report is sent. The rest follow later. */
const ruleCheckBudgetMs = 8;
/** While risk checks are still running, their results so far are sent at this interval. */
const findingsIntervalMs = 250;
/** In a larger design, risks aren't checked for every load slider step. */
const maxNodesForEagerRisks = 50;
/** While the load slider moves, risks are checked at this interval, so they're never much older than the metrics. */
const movingRiskIntervalMs = 750;
/** Deferred risk checks start when the load slider has rested for this long. */
const sliderRestMs = 200;

/**
 * The report cache's size limit, in total nodes. The cache speeds up moving the load slider back to an earlier value.
 */
const maxCachedNodes = 20_000;

/** The risk rules load with the first design that has components, because an empty design has no risks. */
let riskRules: { readonly startRiskChecks: typeof startRiskChecks } | null = null;

/**
 * Schedules analysis work in the worker, newest request first:
 * - A new design cancels all other work.
 * - A new load slider value gets utilization metrics immediately. Its full report waits for the current one to finish,
 * so that reports keep arriving while the slider moves.
 * - While the slider moves, a large design's risk checks and off-screen details are throttled. They always run for
 * the final load.
 * - When idle, the worker finds the load limit and then computes metrics across a range of loads, in small steps.
 * - After the design and the load settle, a refined report follows if no formula comes close.
 */
export function createAnalysisLoop({ catalog, post: postEncoded, yieldToEventLoop, nowMs }: AnalysisLoopOptions) {
  const encode = createResponseEncoder();
  const post = (response: AnalysisResponse): void => postEncoded(encode(response));
  let pendingRequest: AnalysisRequest | null = null;
  let pendingLoadRequest: LoadRequest | null = null;
  let prepared: PreparedDesign | null = null;
  let reportJob: ReportJob | null = null;
  let nextReportJob: ReportJob | null = null;
  let loadLimitSearch: PreparedDesign | null = null;
  let ruleCheckJob: RuleCheckJob | null = null;
  let curveJob: CurveJob | null = null;
  let isRunning = false;
  /** Until this time, reports are sent without risks, and without new values for off-screen details. */
  let deferRisksUntilMs = Number.NEGATIVE_INFINITY;
  let sliderRestTimer: ReturnType<typeof setTimeout> | undefined;
  let latestMessage: AnalysisMessage | null = null;
  const refiner = createBackgroundRefiner({
    catalog,
    yieldToEventLoop,
    onUpdate(isChanged) {
      const isAwaited = latestMessage?.type === "analyse" && latestMessage.refinesFirst === true;
      if (!isChanged && !isAwaited) return;
      deferRisksUntilMs = Number.NEGATIVE_INFINITY;
      pendingLoadRequest ??= latestMessage;
      void run();
    },
    onError: ({ revision }, error) => fail(revision, error),
  });

  function receive(message: AnalysisMessage): Promise<void> {
    latestMessage = message;
    if (message.type === "analyse") {
      pendingRequest = message;
      pendingLoadRequest = null;
      cancelAllJobs();
    } else {
      pendingLoadRequest = message;
    }
    return run();
  }

  function cancelAllJobs(): void {
    reportJob = null;
    nextReportJob = null;
    loadLimitSearch = null;
    ruleCheckJob = null;
    curveJob = null;
    refiner.cancel();
    deferRisksUntilMs = Number.NEGATIVE_INFINITY;
    clearTimeout(sliderRestTimer);
  }

  async function run(): Promise<void> {
    if (isRunning) return;
    isRunning = true;
    try {
      // Yield first, so that a burst of messages is received before any computation starts.
      await yieldToEventLoop();
      for (;;) {
        if (riskRules === null && (pendingRequest?.design.nodes.size ?? 0) > 0)
          riskRules = await import("#src/core/analysis/full-report.ts");
        if (!step()) return;
        await yieldToEventLoop();
      }
    } finally {
      isRunning = false;
    }
  }

  /** Runs one unit of work. Returns false if there is no work left. */
  function step(): boolean {
    const request = pendingRequest;
    const loadRequest = pendingLoadRequest;
    if (request !== null) {
      pendingRequest = null;
      runGuarded(request.revision, () => analyze(request));
      return true;
    }
    if (loadRequest !== null) {
      pendingLoadRequest = null;
      runGuarded(loadRequest.revision, () => handleLoadRequest(loadRequest));
      return true;
    }
    if (reportJob !== null) {
      const current = reportJob;
      runGuarded(current.reportRequest.revision, () => {
        advanceReport(current);
        computeReportUntil(current, nowMs() + reportBudgetMs);
      });
      return true;
    }
    if (loadLimitSearch !== null) {
      const { revision, analysis } = loadLimitSearch;
      runGuarded(revision, () => advanceLoadLimitSearch(revision, analysis));
      return true;
    }
    if (ruleCheckJob !== null) {
      const current = ruleCheckJob;
      runGuarded(current.revision, () => advanceRuleChecks(current));
      return true;
    }
    if (curveJob !== null) {
      const current = curveJob;
      runGuarded(current.revision, () => advanceCurve(current));
      return true;
    }
    return false;
  }

  /** Reports an exception as a failure, so that the worker can continue with the next request. */
  function runGuarded(revision: number, task: () => void): void {
    try {
      task();
    } catch (error) {
      fail(revision, error);
    }
  }

  function fail(revision: number, error: unknown): void {
    cancelAllJobs();
    post({ type: "failure", revision, message: error instanceof Error ? error.message : String(error) });
  }

  function analyze(request: AnalysisRequest): void {
    const { revision, design, supposed = [] } = request;
    prepared = null;
    const outcome = analysisWithEffects(design, catalog, supposed);
    if (!outcome.ok) {
      post({ type: "problem", revision, problems: outcome.problem });
      return;
    }
    const { size } = design.nodes;
    prepared = {
      revision,
      analysis: outcome.value,
      reports: new GenerationalCache(Math.min(64, Math.ceil(maxCachedNodes / Math.max(1, size)))),
      refinements: new GenerationalCache(64),
      hasCurve: false,
      detailsSource: null,
    };
    startCurve(prepared, request);
    refiner.follow(prepared, request.load, request.refinesFirst);
    if (request.refinesFirst !== true) startReport(prepared, request, request);
  }

  function startCurve(preparedDesign: PreparedDesign, { withCurve }: LoadRequest): void {
    if (withCurve !== true || preparedDesign.hasCurve) return;
    preparedDesign.hasCurve = true;
    curveJob = { revision: preparedDesign.revision, steps: loadCurve(preparedDesign.analysis) };
  }

  function handleLoadRequest(reportRequest: LoadRequest): void {
    if (prepared?.revision !== reportRequest.revision) return;
    clearTimeout(sliderRestTimer);
    startCurve(prepared, reportRequest);
    refiner.follow(prepared, reportRequest.load);
    const cached = prepared.reports.peek(cacheKeyOf(prepared, reportRequest));
    if (cached === undefined) {
      startReport(prepared, reportRequest);
      return;
    }
    reportJob = null;
    nextReportJob = null;
    sendReport(reportRequest, cached);
  }

  /** Starts computing a report. `first` is set only for a design's initial request. */
  function startReport(preparedDesign: PreparedDesign, reportRequest: LoadRequest, first?: AnalysisRequest): void {
    const { analysis, detailsSource: from } = preparedDesign;
    const { load, pathsOf = [], detailsOf = [] } = reportRequest;
    const startMs = nowMs();
    const areDetailsDeferred = from !== null && startMs < deferRisksUntilMs && !detailsOf.includes(allDetails);
    const job: ReportJob = {
      preparedDesign,
      reportRequest,
      steps: reportInSteps(analysis, load, { mayBePending: true, pathsOf, withFlows: true }),
      areDetailsDeferred,
      searchUntilMs: first === undefined ? 0 : startMs + loadLimitBudgetMs,
      loads: loadsAt(analysis, load),
    };
    if (reportJob === null) {
      reportJob = job;
      computeReportUntil(job, startMs + reportBudgetMs);
    } else {
      nextReportJob = job;
      sendLoads(job);
    }
  }

  /** Computes the report until `untilMs`. If it isn't finished by then, sends only the utilization metrics for now. */
  function computeReportUntil(current: ReportJob, untilMs: number): void {
    while (reportJob === current) {
      if (nowMs() >= untilMs) {
        sendLoads(current);
        return;
      }
      advanceReport(current);
    }
  }

  function advanceReport(current: ReportJob): void {
    const { preparedDesign, reportRequest, steps, searchUntilMs } = current;
    if (searchUntilMs > 0 && nowMs() < searchUntilMs && !preparedDesign.analysis.advanceLoadSearch()) return;
    const { done, value: analytic } = steps.next();
    if (done !== true) return;
    reportJob = nextReportJob;
    nextReportJob = null;
    if (current.areDetailsDeferred) {
      sendReportWhileMoving(reportRequest, analytic);
      return;
    }
    // A report without some details has none to supply.
    preparedDesign.detailsSource = analytic.omitted === undefined && analytic.isUnsolved !== true ? analytic : null;
    const report = preparedDesign.refinements.peek(reportRequest.load)?.apply(analytic) ?? analytic;
    const rules = riskRules;
    const remainingChecks = rules && once(() => rules.startRiskChecks(preparedDesign.analysis, catalog, report));
    const checkedReport = { report, remainingChecks };
    const isPending = report.isMaxLoadWithinTargetsPending === true;
    // Don't cache a report whose load limit is still pending.
    if (!isPending) preparedDesign.reports.getOrCreate(cacheKeyOf(preparedDesign, reportRequest), () => checkedReport);
    if (isPending) loadLimitSearch = preparedDesign;
    sendReport(reportRequest, checkedReport);
  }

  function sendLoads(current: ReportJob): void {
    const { reportRequest, loads } = current;
    if (loads !== null) post({ type: "loads", revision: reportRequest.revision, loads });
    current.loads = null;
  }

  function sendReport({ revision, load }: LoadRequest, checkedReport: CheckedReport): void {
    clearTimeout(sliderRestTimer);
    const isLarge = checkedReport.report.nodes.length > maxNodesForEagerRisks;
    if (checkedReport.remainingChecks !== null && isLarge && nowMs() < deferRisksUntilMs) {
      post({ type: "report", revision, load, report: checkedReport.report, pending: 1, areRisksDeferred: true });
      afterSliderRests(() => {
        ruleCheckJob = { revision, load, checkedReport, lastSentMs: nowMs() };
      });
      return;
    }
    const remainingChecks = checkedReport.remainingChecks?.();
    if (remainingChecks !== undefined) {
      const untilMs = nowMs() + ruleCheckBudgetMs;
      while (!remainingChecks.step() && nowMs() < untilMs);
      mergeFindings(checkedReport, remainingChecks);
    }
    if (isLarge) deferRisksUntilMs = nowMs() + movingRiskIntervalMs;
    post({
      type: "report",
      revision,
      load,
      report: checkedReport.report,
      pending: checkedReport.remainingChecks?.().pending() ?? 0,
    });
    ruleCheckJob =
      checkedReport.remainingChecks === null ? null : { revision, load, checkedReport, lastSentMs: nowMs() };
  }

  function sendReportWhileMoving(reportRequest: LoadRequest, report: AnalysisReport): void {
    const { revision, load } = reportRequest;
    post({ type: "report", revision, load, report, pending: 1, areRisksDeferred: true, areDetailsDeferred: true });
    afterSliderRests(() => {
      deferRisksUntilMs = Number.NEGATIVE_INFINITY;
      pendingLoadRequest ??= reportRequest;
    });
  }

  function afterSliderRests(scheduleWork: () => void): void {
    ruleCheckJob = null;
    clearTimeout(sliderRestTimer);
    // A newer load is waiting, and its report restarts the timer.
    if (reportJob !== null) return;
    sliderRestTimer = setTimeout(() => {
      scheduleWork();
      void run();
    }, sliderRestMs);
  }

  function mergeFindings(checkedReport: CheckedReport, remainingChecks: IncrementalReport): void {
    checkedReport.report = remainingChecks.report();
    if (remainingChecks.pending() === 0) checkedReport.remainingChecks = null;
  }

  /** Runs the next step of the background risk checks. Each step analyzes one modified copy of the design. */
  function advanceRuleChecks(current: RuleCheckJob): void {
    const { checkedReport } = current;
    const remainingChecks = checkedReport.remainingChecks?.();
    if (remainingChecks?.step() === false && nowMs() < current.lastSentMs + findingsIntervalMs) return;
    if (remainingChecks !== undefined) mergeFindings(checkedReport, remainingChecks);
    if (checkedReport.remainingChecks === null) ruleCheckJob = null;
    current.lastSentMs = nowMs();
    sendFindings(current);
  }

  function sendFindings({ revision, load, checkedReport }: RuleCheckJob): void {
    const { risks, omitted } = checkedReport.report;
    post({
      type: "risks",
      revision,
      load,
      risks,
      pending: checkedReport.remainingChecks?.().pending() ?? 0,
      ...(omitted && { omitted }),
    });
  }

  function advanceLoadLimitSearch(revision: number, analysis: PreparedAnalysis): void {
    if (!analysis.advanceLoadSearch()) return;
    loadLimitSearch = null;
    post({
      type: "target-load",
      revision,
      maxLoadWithinTargets: analysis.maxLoadWithinTargets(),
      loadLimit: analysis.loadLimit(),
    });
  }

  function advanceCurve(current: CurveJob): void {
    const { done, value } = current.steps.next();
    if (done !== true) return;
    curveJob = null;
    post({ type: "curve", revision: current.revision, points: value });
  }

  return { receive };
}
