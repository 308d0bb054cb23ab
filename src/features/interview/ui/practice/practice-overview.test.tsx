// @vitest-environment dom
import { screen, waitFor, within } from "@testing-library/react";
import { userEvent } from "@testing-library/user-event";
import { expect, test, vi } from "vitest";
import type { StoredInterview } from "#src/features/interview/state/ports.ts";
import { renderPage } from "#tests/support/dom/render-page.tsx";
import { choose, click, expectText, find } from "#tests/support/dom/user.ts";
import { startRecording } from "#tests/support/interview/recording.ts";
import { PracticeOverview } from "./practice-overview.tsx";

async function openPractice(attempts: readonly StoredInterview[] = []) {
  const onStart = vi.fn(async () => {});
  const onDrill = vi.fn();
  const onGoal = vi.fn();
  renderPage(
    <PracticeOverview
      interviews={attempts}
      attempts={attempts}
      hrefOf={({ recording }) => `#review/${recording.question.id}`}
      setupHrefOf={(id) => `#setup/${id}`}
      designs={[
        { id: "shop", name: "Shop" },
        { id: "chat", name: "Chat" },
      ]}
      onDrill={onDrill}
      onGoal={onGoal}
      onStart={onStart}
      lessonHrefOf={(id) => `#lesson/${id}`}
      onRemove={() => expect.unreachable()}
    />,
  );
  await userEvent.click(screen.getByText("Interview questions"));
  const expectStart = (id: string, level: string, minutes: number) =>
    waitFor(() =>
      expect(onStart).toHaveBeenLastCalledWith({
        question: expect.objectContaining({ id }),
        level,
        minutes,
        showsMetrics: false,
      }),
    );
  return { onDrill, onGoal, expectStart };
}

const rows = (): HTMLElement[] => [...screen.getByLabelText("Questions").querySelectorAll("li")];

async function search(text: string): Promise<void> {
  await userEvent.clear(screen.getByLabelText("Search questions"));
  await userEvent.paste(text);
}

test("a newcomer starts the suggested question in one click", async () => {
  const { expectStart } = await openPractice();
  const suggestion = screen.getByLabelText("Suggested question");
  expect(suggestion).toHaveTextContent(/A good first question.*URL shortener.*Easy/);
  expect([rows()[0]?.textContent, rows().at(-1)?.textContent]).toEqual([
    expect.stringContaining("Easy"),
    expect.stringContaining("Hard"),
  ]);
  await click("button", "Start interview", suggestion);
  await expectStart("url-shortener", "mid", 45);
});

test("the search and the topic filter combine, and an empty list offers a way back", async () => {
  await openPractice();
  const total = rows().length;
  await search("twitter");
  expect(rows()[0]).toHaveTextContent(/^News feed Similar to Twitter/);
  await search("uber");
  expect(rows()).toHaveLength(2);
  await click("button", "Algorithms 1");
  expect(rows().map((row) => row.querySelector("strong")?.textContent)).toEqual(["Food delivery app"]);
  await click("button", "Security 0");
  await click("button", "Show all questions");
  expect(rows()).toHaveLength(total);
});

test("a question starts with the chosen duration, at its level that's nearest to the chosen one", async () => {
  const { expectStart } = await openPractice();
  await search("netflix");
  await click("radio", "Junior");
  await click("radio", "60 min");
  await click("button", "Start Video streaming service");
  await expectStart("video-streaming", "senior", 60);
  expect(await find("link", /^Options for/)).toHaveAttribute("href", "#setup/video-streaming");
});

test("the last result shows in its question's row, and its miss decides the suggestion", async () => {
  const attempt = { recording: await startRecording("chat"), me: "candidate", boardId: null, elapsedMs: 450_000 };
  const weakness = { dimension: "reasons", concept: "replication", reason: "You missed “Failover” in Chat app." };
  const scored = (met: number): StoredInterview => ({
    ...attempt,
    recording: { ...attempt.recording, id: `attempt-${met}` },
    result: { scores: [{ id: "diagram", met, total: 18, isSkipped: false }], weakness },
  });
  await openPractice([scored(17), scored(9)]);
  await expectText(screen.getByLabelText("Suggested question"), /You missed “Failover” in Chat app.*Replication/);
  await expectText(await find("region", "Your interviews"), /· 7 min/);
  await search("whatsapp");
  expect(await find("link", "Last result: Diagram 17 of 18")).toHaveAttribute("href", "#review/chat");
});

test("five-minute practice links to each lesson", async () => {
  await openPractice();
  await userEvent.click(screen.getByText("Five-minute practice"));
  const links = within(await find("list", "Lessons")).getAllByRole("link");
  expect(links).toHaveLength(12);
  expect(links[2]).toHaveTextContent(/^Cache stampedes/);
  expect(links[2]).toHaveAttribute("href", "#lesson/cache-stampedes");
});

test("a drill or a goal starts on the latest design, or on the chosen one", async () => {
  const { onDrill, onGoal } = await openPractice();
  await userEvent.click(screen.getByText("Five-minute practice"));
  await click("button", "Start failure drill");
  expect(onDrill).toHaveBeenCalledExactlyOnceWith("shop");
  await choose("Your design", "Chat");
  await click("button", "Set a goal");
  expect(onGoal).toHaveBeenCalledExactlyOnceWith("chat");
});

test("the design of an unfinished interview isn't offered for a goal", async () => {
  const running = { recording: await startRecording("chat"), me: "candidate", boardId: "shop", elapsedMs: 0 };
  const { onGoal } = await openPractice([running]);
  await userEvent.click(screen.getByText("Five-minute practice"));
  await click("button", "Set a goal");
  expect(onGoal).toHaveBeenCalledExactlyOnceWith("chat");
});
