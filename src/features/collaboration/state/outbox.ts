import type { Design } from "#src/core/design/document.ts";
import { hasWording, type Wording } from "#src/core/design/proposals/wording.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import type { Session } from "#src/editor/session/session.ts";
import { outgoingDesign } from "#src/io/outgoing-design.ts";

interface OutboxTask {
  readonly design: Design;
  /** True for a guest who joins, and so hasn't seen what was deleted since the text last changed. */
  readonly refreshesWording?: boolean;
  readonly send: (outgoing: Design) => void;
}

interface Outbox {
  add(task: OutboxTask): void;
  /** Replaces the stored text with the version of it that the guests have. */
  withSharedWording(design: Design): Design;
  close(): void;
}

const patchesOf = (design: Design | undefined): readonly unknown[] =>
  [...(design?.proposals.values() ?? [])].flatMap(({ id, wording }) => (wording ? { id, wording } : []));

/** Prepares the host's designs for the guests, in order. A task waits only if a worker must update the wording. */
export function createOutbox(currentWording: Session["currentWording"]): Outbox {
  const tasks: OutboxTask[] = [];
  let source: Design | undefined;
  let wording: Wording = {};
  let isRunning = false;

  async function run(): Promise<void> {
    isRunning = true;
    try {
      for (let task = tasks[0]; task !== undefined; task = tasks[0]) {
        const { design, refreshesWording } = task;
        if (!hasWording(design)) {
          wording = {};
        } else if (
          refreshesWording ||
          design.text !== source?.text ||
          !sameJson(patchesOf(design), patchesOf(source))
        ) {
          // If the worker fails, the guests still get the records.
          wording = await currentWording(design).catch(() => ({}));
        }
        source = design;
        tasks.shift()?.send(outgoingDesign(design, { type: "file", wording }));
      }
    } finally {
      isRunning = false;
    }
  }

  return {
    add(task) {
      tasks.push(task);
      if (!isRunning) void run();
    },
    withSharedWording: (design) =>
      design.text === source?.text && wording.text ? { ...design, text: wording.text } : design,
    close() {
      tasks.length = 0;
    },
  };
}
