import { joinNonEmpty } from "#src/core/util/collections.ts";
import { capitalize } from "#src/core/util/format.ts";
import { type Turn, transcriptOf, verdictLabels } from "../conversation/transcript.ts";
import { selfAssess } from "../deep-dives/self-assessment.ts";
import type { DeepDive } from "../questions/model-answer.ts";
import type { Recording } from "../recording/recording.ts";
import { roundOf } from "../round/interview-round.ts";
import { fenced, fenceWarning } from "./fenced.ts";

const instructions = [
  "If I asked a question below that got no answer, answer it first.",
  "Say which points of the checklist my own words make, and quote me. If I answered aloud, ask me to explain again.",
  "Then ask me one follow-up question at a time, and wait for my answer. Start with my weakest point.",
  "Don't give an answer before I try. After three follow-ups, tell me what to study.",
  fenceWarning,
];

const bullets = (items: readonly string[]): string => items.map((item) => `- ${item}\n`).join("");

/** Returns the turns from a topic's prompt until the next topic's. */
function turnsOf(recording: Recording, dive: DeepDive): readonly Turn[] {
  const turns = transcriptOf(recording);
  const start = turns.findIndex(({ opensTopic }) => opensTopic === dive.id);
  if (start === -1) return [];
  const end = turns.findIndex(({ opensTopic = dive.id }, index) => index > start && opensTopic !== dive.id);
  return turns.slice(start, end === -1 ? undefined : end);
}

function formatTurn({ speaker, verdict, text }: Turn): string {
  return joinNonEmpty([`${capitalize(speaker)}:`, verdict && verdictLabels[verdict], text], " ");
}

/** Returns a Markdown prompt that asks a chat assistant to continue one topic as the interviewer. */
export function writeTopicReview(recording: Recording, dive: DeepDive): string {
  const { question, events } = recording;
  const { points } = selfAssess(recording, roundOf(events), dive);
  const checklist = points.map(({ text, isTicked }) => `[${isTicked ? "x" : " "}] ${text}`);
  const sections = [
    "Act as my system design interviewer for one topic. I'm the candidate.\n",
    bullets(instructions),
    `## Question: ${question.title}\n\n${question.asks}\n`,
    `## Topic: ${dive.title}\n\n${dive.prompt}\n`,
    dive.answer.length > 0 && `## Model answer\n\n${dive.answer.join("\n\n")}\n`,
    checklist.length > 0 && `## Checklist, with the points that I think I made\n\n${bullets(checklist)}`,
    fenced("Conversation", turnsOf(recording, dive).map(formatTurn).join("\n")),
  ];
  return joinNonEmpty(sections, "\n");
}
