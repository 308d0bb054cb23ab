import "@testing-library/jest-dom/vitest";
import { act, cleanup, render } from "@testing-library/react";
import { IDBFactory, IDBKeyRange } from "fake-indexeddb";
import type { ReactNode } from "react";
import { expect, onTestFinished, vi } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import type { Design } from "#src/core/design/document.ts";
import { findById } from "#src/core/util/collections.ts";
import { AnalysisPane } from "#src/editor/analysis-pane/analysis-pane.tsx";
import { InspectorPane } from "#src/editor/inspector/inspector-pane.tsx";
import { LoadSliderBar } from "#src/editor/load-slider/load-slider-bar.tsx";
import { createActionRegistry } from "#src/editor/session/actions.ts";
import { createSession } from "#src/editor/session/create-session.ts";
import { actionsWithEscapeFallback } from "#src/editor/session/escape-fallback.ts";
import type { BackgroundAnalysisType } from "#src/editor/session/ports.ts";
import type { Session } from "#src/editor/session/session.ts";
import { EditorProvider } from "#src/editor/shared/editor-provider.tsx";
import { QuestionActions } from "#src/editor/shared/question-actions.ts";
import { closeSettings } from "#src/editor/shared/show-settings.ts";
import { Shell } from "#src/editor/shell/shell.tsx";
import { ScenarioDetails } from "#src/editor/simulation-pane/scenarios/scenario-details.tsx";
import { createWriterLock } from "#src/editor/storage/writer-lock.ts";
import { ToastProvider } from "#src/editor/widgets/toast.tsx";
import { createAnalysisEngine } from "#src/editor/workers/analysis-engine.ts";
import { createBackgroundAnalysisEngine } from "#src/editor/workers/background-analysis-engine.ts";
import { baseOptions } from "../editor/session.ts";
import { expectStored, openTestStorage } from "../editor/storage.ts";
import { startInProcessWorker } from "./in-process-worker.ts";

interface EditorOptions {
  /** The background analyses that the test needs. The others stay pending, because they would block this thread. */
  readonly analyses?: readonly BackgroundAnalysisType[];
  readonly children?: ReactNode;
  readonly startWorker?: typeof startInProcessWorker;
}

async function startSession(design: Design, options: EditorOptions): Promise<Session> {
  const { analyses = [], startWorker = startInProcessWorker } = options;
  const { storage } = openTestStorage(kindDirectory, new IDBFactory(), IDBKeyRange);
  const { id, savedAtMs } = expectStored(await storage.create(design));
  const engine = createAnalysisEngine(startWorker, baseOptions.clock);
  const background = createBackgroundAnalysisEngine(startWorker);
  const session = createSession({
    ...baseOptions,
    designId: id,
    design,
    kinds: kindDirectory,
    engine,
    backgroundAnalysisEngine: {
      ...background,
      start: (request, listener) =>
        analyses.includes(request.question.type) ? background.start(request, listener) : () => {},
    },
    simulator: { start: () => expect.unreachable("Test simulations in a browser") },
    storage,
    savedAtMs,
    editing: null,
    lock: createWriterLock(undefined),
  });
  onTestFinished(async () => {
    cleanup();
    engine.dispose();
    background.dispose();
    await session.close();
    localStorage.clear();
  });
  return session;
}

function failOnConsoleErrors(): void {
  const spy = vi.spyOn(console, "error").mockImplementation(() => {});
  onTestFinished(() => {
    // React reports <search> only because happy-dom doesn't know that element.
    const errors = spy.mock.calls.filter(([, tag]) => tag !== "search");
    spy.mockRestore();
    expect(errors, "console errors").toEqual([]);
  });
}

/**
 * Renders the editor's bars, analysis pane, inspector, and `children` on a real session and engine, until the test
 * ends. The canvas needs a browser, so the returned functions select its items and read their metrics.
 */
export async function renderEditor(design: Design, options: EditorOptions = {}) {
  failOnConsoleErrors();
  const session = await startSession(design, options);
  const actions = createActionRegistry(actionsWithEscapeFallback(session, () => closeSettings(session)));
  render(
    <ToastProvider>
      <EditorProvider editor={{ session, actions }}>
        <QuestionActions />
        <Shell
          pane={<AnalysisPane slots={{ ScenarioEditor: ScenarioDetails }} inspector={<InspectorPane />} />}
          palette={null}
          text={null}
          tools={null}
          touchBar={null}
          canvas={null}
          quickAdd={null}
          loadSlider={<LoadSliderBar />}
          people={null}
          onHome={() => expect.unreachable("Test navigation in a browser")}
        />
        {options.children}
      </EditorProvider>
    </ToastProvider>,
  );

  function node(name: string) {
    const found = [...session.getDesign().nodes.values()].find((each) => each.name === name);
    return found ?? expect.unreachable(`No component is named ${name}`);
  }
  function edgeId(from: string, to: string): string {
    const edges = [...session.getDesign().edges.values()];
    const found = edges.find(({ source, target }) => source === node(from).id && target === node(to).id);
    return found?.id ?? expect.unreachable(`${from} doesn't call ${to}`);
  }
  function runAction(id: string): void {
    const action = findById(actions.store.getState().actions, id) ?? expect.unreachable(`No action has the ID ${id}`);
    act(() => void action.run());
  }
  const report = () => session.getState().report;
  return {
    session,
    node,
    runAction,
    select: (name: string) => act(() => session.select([node(name).id], [])),
    selectEdge: (from: string, to: string) => act(() => session.select([], [edgeId(from, to)])),
    utilization: (name: string) => findById(report()?.nodes ?? [], node(name).id)?.demandUtilization,
    callRate: (from: string, to: string) => findById(report()?.edges ?? [], edgeId(from, to))?.callsPerSecond,
  };
}
