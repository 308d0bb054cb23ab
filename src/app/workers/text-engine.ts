import type { Design } from "#src/core/design/document.ts";
import { hasWording, type Wording } from "#src/core/design/proposals/wording.ts";
import type { Result } from "#src/core/util/result.ts";
import type { TextEngine } from "#src/editor/session/text-engine.ts";
import { createRpcWorker } from "#src/editor/workers/client/rpc-worker.ts";
import workerUrl from "./import.worker.ts?worker&url";

const worker = createRpcWorker(workerUrl, "text");

async function call<Value>(name: keyof TextEngine | "currentWording", request: unknown): Promise<Value> {
  const result = await (worker.call(name, request) as Promise<Result<Value, string>>);
  if (!result.ok) throw new Error(result.problem);
  return result.value;
}

/** Starts the worker only for a design that was typed. */
export async function currentWording(design: Design): Promise<Wording> {
  return hasWording(design) ? call("currentWording", { ...design, images: new Map() }) : {};
}

export const textEngine: TextEngine = {
  showText: (design) => call("showText", design),
  editText: (...request) => call("editText", request),
};
