import type { Design, DesignNode, Settings } from "#src/core/design/document.ts";
import { clearBrokenLinks } from "#src/core/design/optional-links.ts";
import { indexById } from "#src/core/util/collections.ts";
import { applySpec } from "#src/features/interview/model/evaluation/apply-spec.ts";
import { loadReferenceDesign } from "#src/features/interview/model/questions/question-designs.ts";
import { describeInterviewChange } from "#src/features/interview/model/recording/describe-change.ts";
import { type Recording, specOf } from "#src/features/interview/model/recording/recording.ts";
import { lastDesign } from "#src/features/interview/model/recording/replay.ts";
import type { InterviewEventData } from "#src/features/interview/model/round/events.ts";
import type { FollowUpQuestion } from "#src/features/interview/model/round/follow-up-question.ts";
import { roundOf } from "#src/features/interview/model/round/interview-round.ts";
import { pendingDisclosures } from "#src/features/interview/model/steps/disclosures.ts";
import { appendSteps, startRecording } from "./recording.ts";

export function withSettings(design: Design, id: string, settings: Settings): Design {
  const changed = (node: DesignNode) =>
    node.id === id ? { ...node, settings: { ...node.settings, ...settings } } : node;
  return { ...design, nodes: indexById([...design.nodes.values()].map(changed)) };
}

const cacheFailureQuestion: FollowUpQuestion = {
  id: "cache-dies link-cache",
  dimension: "failure",
  text: "Suppose Link cache dies right now. What do people notice?",
  about: ["link-cache"],
  weight: 1,
  answer: { type: "choice", options: ["Nothing", "They wait longer", "Nothing works any more"], right: [2] },
  worked: "Nothing works any more: the shards get more than they can serve.",
  shows: ["links"],
  supposed: [{ type: "down", target: "link-cache" }],
};

export async function referenceDesignFor(recording: Recording): Promise<Design> {
  const design = applySpec(await loadReferenceDesign(recording.question), specOf(recording));
  return { ...design, name: recording.start.name, scenarios: new Map(), decisions: new Map(), annotations: new Map() };
}

/** Records a URL shortener interview with every phase, one event per minute, and an interviewer's private note. */
export async function completeInterview(): Promise<Recording> {
  let recording = await startRecording();
  const reference = await referenceDesignFor(recording);
  const undersized = withSettings(reference, "redirect-api", { instances: 1 });
  const record = (...eventData: readonly InterviewEventData[]) => {
    for (const event of eventData) {
      recording = appendSteps(recording, event);
      for (const { apply, label, cause } of pendingDisclosures(recording, roundOf(recording.events)))
        recordDesign(apply(lastDesign(recording)), { label, cause });
    }
  };
  function recordDesign(design: Design, disclosure?: { readonly label: string; readonly cause: string }): void {
    const { events } = appendSteps(recording, clearBrokenLinks(design));
    const step = events.at(-1);
    if (step?.type !== "design") return;
    const labelFields =
      disclosure === undefined
        ? { label: describeInterviewChange(step.change, design) }
        : { ...disclosure, atMs: step.atMs - 60_000 };
    recording = { ...recording, events: [...recording.events, { ...step, ...labelFields }] };
  }
  const recordDesignWithout = (design: Design, without = /^$/) =>
    recordDesign({
      ...design,
      annotations: lastDesign(recording).annotations,
      nodes: new Map([...design.nodes].filter(([id]) => !without.test(id))),
      edges: new Map([...design.edges].filter(([, edge]) => !without.test(edge.source) && !without.test(edge.target))),
    });

  record(...(["users", "load", "latency"] as const).map((topic) => ({ type: "topic", topic }) as const));
  for (const [number, value] of Object.entries({ reads: 35_000, writes: 3000, disk: 9e13 }))
    record({ type: "number", number, value });
  record({ type: "phase", phase: "draw" });
  for (const without of [/^link|^click|^id-/, /^link-cache|^click/, /^click/, /^$/])
    recordDesignWithout(undersized, without);
  record({ type: "phase", phase: "deepen" }, { type: "asked", asked: cacheFailureQuestion });
  record(
    { type: "answered", asked: cacheFailureQuestion.id, value: [1] },
    { type: "put-away", asked: cacheFailureQuestion.id },
  );
  recordDesignWithout(reference);
  for (const curveball of recording.question.curveBalls.slice(0, 1))
    record(
      { type: "curve-ball", ball: curveball, effects: [{ type: "traffic", amount: 10 }] },
      { type: "over", ball: curveball.id },
    );
  record(
    { type: "note", id: "weakness", text: "The shards need the cache.", at: [], isPrivate: false },
    { type: "end" },
  );
  const note = {
    type: "note",
    id: "note-0",
    text: "- Guessed at the cache",
    at: ["link-cache"],
    isPrivate: true,
  } as const;
  const atMs = (recording.events.at(-1)?.atMs ?? 0) + 1;
  return { ...recording, events: [...recording.events, { ...note, atMs, by: "sam", seq: 1, of: 19 * 60_000 }] };
}
