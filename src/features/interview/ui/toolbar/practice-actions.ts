import type { Action } from "#src/editor/session/actions.ts";
import type { Session } from "#src/editor/session/session.ts";
import type { PromptKind } from "#src/features/interview/model/conversation/script.ts";
import { phaseAfter } from "#src/features/interview/model/round/phases.ts";
import type { CandidateSession } from "#src/features/interview/state/candidate-session.ts";
import { changePhase } from "#src/features/interview/state/change-phase.ts";
import { showConversation } from "../candidate/pane-tab.ts";
import { requestFinish } from "./finish-interview.tsx";
import { revealMetrics } from "./reveal-metrics.tsx";

export function practiceActions(candidateSession: CandidateSession, session: Session): readonly Action[] {
  const { log } = candidateSession;
  const round = () => log.store.getState().round;
  const nextPhase = () => phaseAfter(round().phase);
  const disabledIfLed = () => (round().isLed ? "Your interviewer controls this action." : null);
  const request = async (...kinds: readonly PromptKind[]): Promise<void> => {
    await candidateSession.interviewer.request(...kinds);
    showConversation(session);
    requestAnimationFrame(() => document.querySelector<HTMLElement>("[data-pending]")?.focus());
  };
  const reveal: Action = {
    id: "reveal",
    name: "Reveal metrics",
    group: "view",
    shortcuts: ["Shift+R"],
    keywords: ["interview", "numbers", "figures", "show", "hide"],
    disabledReason: disabledIfLed,
    isOn: () => session.store.getState().redaction === null,
    run() {
      const reason = disabledIfLed();
      if (reason === null) revealMetrics(log, session);
      else session.notify("info", reason);
    },
  };
  const tools = [
    {
      id: "ask-me",
      name: "Get a question",
      shortcuts: ["Shift+Q"],
      keywords: ["interview", "question", "next"],
      run: () => void request("topic", "gap", "question"),
    },
    {
      id: "curve-ball",
      name: "Get a curveball",
      keywords: ["interview", "break", "failure", "load"],
      run: () => void request("failure"),
    },
    {
      id: "next-phase",
      name: "Go to next interview phase",
      keywords: ["step"],
      disabledReason: () => (nextPhase() === undefined ? "This is the last phase." : disabledIfLed()),
      run: () => changePhase(session, log, nextPhase() ?? "deepen"),
    },
    {
      id: "finish-interview",
      name: "Finish interview",
      run: () => requestFinish(session),
    },
  ];
  return [
    reveal,
    ...tools.map((tool): Action => ({ group: "tools", shortcuts: [], disabledReason: disabledIfLed, ...tool })),
  ];
}
