import { shallow } from "zustand/shallow";
import type { WhatIfQuestion } from "#src/core/results/what-if-answer.ts";
import { tabOfPage } from "#src/editor/session/pane-pages.ts";
import type { Session } from "#src/editor/session/session.ts";
import { blastRadiusSlice, presentationSlice } from "./canvas-slices.ts";
import { playbackCommands, playbackSlice } from "./playback.ts";
import { changePlanSettings, planSettingsSlice } from "./scaling-slices.ts";
import { defineSlice, uiStore } from "./ui-store.ts";

export interface OpenQuestion {
  /** The panel picks a default for a swap's empty `target` or `to`. */
  readonly question: WhatIfQuestion;
  /** The scenario that Save updates. The panel shows its stored question until the user changes an input. */
  readonly savedId?: string | undefined;
  readonly isEdited?: boolean;
  readonly isPickingOutage?: boolean;
  /** Changes each time that a question opens, which resets the panel and focuses it. */
  readonly serial: number;
}

/** The model revision that last outdated the answers. Saving or renaming a question doesn't. */
export const answerRevisionSlice = defineSlice<number>((session) => {
  let basis = session.getState();
  session.store.subscribe((state) => {
    if (state.modelRevision === basis.modelRevision) return;
    const { scenarios } = basis.design;
    const isSame = state.design.scenarios !== scenarios && shallow({ ...state.design, scenarios }, basis.design);
    basis = state;
    if (!isSame) uiStore(session).set(answerRevisionSlice, state.modelRevision);
  });
  return basis.modelRevision;
});

/** Null while the What if panel is closed. The marks outlive the pane, because it covers the canvas on a phone. */
export const openQuestionSlice = defineSlice<OpenQuestion | null>((session) => {
  const ui = uiStore(session);
  session.store.subscribe((state, before) => {
    if (ui.get(openQuestionSlice) === null) return;
    if (state.requestedPage !== before.requestedPage || state.redaction !== null) closeQuestion(session);
    else if (state.load !== before.load) ui.set(blastRadiusSlice, null);
  });
  ui.subscribe(answerRevisionSlice, () => ui.set(blastRadiusSlice, null));
  ui.subscribe(playbackSlice, ({ run }) => run !== null && ui.set(blastRadiusSlice, null));
  ui.subscribe(presentationSlice, (slide) => slide && ui.get(openQuestionSlice) && closeQuestion(session));
  return null;
});

/** Opens the What if panel over the current tab. */
export function showQuestion(
  session: Session,
  question: WhatIfQuestion,
  options: Pick<OpenQuestion, "savedId" | "isPickingOutage"> = {},
): void {
  const ui = uiStore(session);
  const serial = (ui.get(openQuestionSlice)?.serial ?? 0) + 1;
  if (ui.get(playbackSlice).run !== null) playbackCommands(session).close();
  session.showPage(tabOfPage(session.getState().requestedPage?.page ?? "overview"));
  if (question.type === "growth") changePlanSettings(session, { mode: "steps", load: question.multiple });
  ui.set(openQuestionSlice, { question, serial, ...options });
}

/** Opens the plan that sizes today's architecture for the load on the slider. */
export function showCapacityPlan(session: Session): void {
  showQuestion(session, { type: "growth", multiple: uiStore(session).get(planSettingsSlice).load });
  changePlanSettings(session, { mode: "instances", instancesLoad: session.getState().load });
}

export function updateOpenQuestion(session: Session, changes: Partial<OpenQuestion>): void {
  const open = uiStore(session).get(openQuestionSlice);
  if (open !== null) uiStore(session).set(openQuestionSlice, { ...open, ...changes });
}

export function closeQuestion(session: Session): void {
  uiStore(session).set(openQuestionSlice, null);
  uiStore(session).set(blastRadiusSlice, null);
}

/** Call this if the focused control of the panel is about to disappear. */
export function focusQuestion(): void {
  document.querySelector<HTMLElement>("[data-question-heading]")?.focus();
}
