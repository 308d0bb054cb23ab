// @vitest-environment dom
import { act, cleanup, render, screen } from "@testing-library/react";
import { expect, onTestFinished, test } from "vitest";
import { succeed } from "#src/core/util/result.ts";
import { createActionRegistry } from "#src/editor/session/actions.ts";
import { EditorProvider } from "#src/editor/shared/editor-provider.tsx";
import { ToastProvider } from "#src/editor/widgets/toast.tsx";
import { candidate } from "#src/features/interview/model/recording/recording.ts";
import { interviewTasks } from "#src/features/interview/model/worker-tasks.ts";
import { startCandidateSession } from "#src/features/interview/state/candidate-session.ts";
import { openInterviewLog } from "#src/features/interview/state/interview-log.ts";
import { click, find } from "#tests/support/dom/user.ts";
import { openSession } from "#tests/support/editor/session.ts";
import { drawOn, startCurrentRecording } from "#tests/support/interview/confirm.ts";
import { InterviewContext } from "../interview-context.ts";
import { Conversation } from "./conversation.tsx";

async function renderConversation() {
  const recording = await startCurrentRecording("url-shortener");
  const { session } = openSession(recording.start);
  const log = openInterviewLog({
    stored: { recording, me: candidate, boardId: "board", elapsedMs: 0 },
    isStored: true,
    by: candidate,
    clock: { nowMs: () => Date.now() },
    room: { send() {}, listen() {}, close() {} },
    storage: { save: async () => succeed(null) },
  });
  const interview = startCandidateSession(session, log, {
    call: async (name, request) => succeed(interviewTasks[name](request as never) as never),
    dispose() {},
  });
  onTestFinished(interview.close);
  onTestFinished(cleanup);
  log.add({ type: "phase", phase: "draw" });
  render(
    <ToastProvider>
      <EditorProvider editor={{ session, actions: createActionRegistry([]) }}>
        <InterviewContext value={interview}>
          <Conversation />
        </InterviewContext>
      </EditorProvider>
    </ToastProvider>,
  );
  return (text: string) => act(() => void session.run("Draw", (design) => succeed(drawOn(design, text)), null));
}

test("a route question comes alone, before the confirmation and before a gap's verdict", async () => {
  const draw = await renderConversation();
  draw("Browsers -> API -> Postgres\nBrowsers -> CDN -> Image bucket");
  await click("button", "Done drawing");
  expect(screen.queryByText("Confirm and continue")).toBeNull();
  await click("button", "None");
  await click("button", "Confirm and continue");
  await find("button", "Move on");

  draw("Browsers -> Search service");
  expect(screen.getByText(/^Which of these requests use Browsers → Search service/)).toBeVisible();
  expect(screen.queryByText("Move on")).toBeNull();
  await click("button", "None");
  await find("button", "Move on");
});

test("a service's new call joins the confirmed routes, which the candidate confirms again", async () => {
  const draw = await renderConversation();
  draw("Browsers -> API -> Postgres");
  await click("button", "Confirm and continue");
  await find("button", "Move on");

  draw("API -> Redis");
  expect(screen.queryByText(/^Which of these requests use/)).toBeNull();
  await click("button", "Confirm and continue");
  await find("button", "Move on");
});
