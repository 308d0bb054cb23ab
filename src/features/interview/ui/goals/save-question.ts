import { designName } from "#src/core/design/names.ts";
import type { Session } from "#src/editor/session/session.ts";
import { download, fileName } from "#src/editor/shared/download.ts";
import { type Goal, readGoals } from "#src/features/interview/model/goals/goals.ts";
import type { InterviewEngine } from "#src/features/interview/state/ports.ts";
import { loadGoalsJson } from "./goal-storage.ts";

/** `goals` defaults to the design's stored goals. Disposes of the engine. */
export async function saveQuestion(session: Session, engine: InterviewEngine, goals?: readonly Goal[]): Promise<void> {
  const { design, designId } = session.store.getState();
  const response = await engine.call("question", { design, goals: goals ?? readGoals(loadGoalsJson(designId) ?? "") });
  engine.dispose();
  const result = response.ok ? response.value : response;
  if (!result.ok) return session.notify("problem", `Couldn't create the question. ${result.problem}`);
  const { text, misses } = result.value;
  download(fileName(designName(design), "question.json"), text);
  const note = misses.length === 0 ? "" : ` Your design misses some of its checks. ${misses[0]}`;
  session.notify("info", `Downloaded the question. To start an interview, drop the file on this page.${note}`);
}
