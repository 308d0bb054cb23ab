import type { Design } from "#src/core/design/document.ts";
import { withoutImages } from "#src/core/design/images.ts";
import { ascending } from "#src/core/util/collections.ts";
import { memoize } from "#src/core/util/memoize.ts";
import { errorMessageOf } from "#src/core/util/result.ts";
import type {
  BackgroundAnalysisEngine,
  BackgroundAnalysisRequest,
  BackgroundAnalysisResponse,
  BackgroundAnalysisType,
} from "#src/editor/session/ports.ts";
import { createWorkerClient, type WorkerClient, type WorkerLike } from "./client/worker-client.ts";

/** A request to a background analysis worker, which handles one at a time. */
export interface BackgroundAnalysisMessage extends BackgroundAnalysisRequest {
  readonly type: "study";
  /** Equal IDs mean the same design. The worker can't compare designs, because it gets copies. */
  readonly designId: number;
}

type Client = WorkerClient<BackgroundAnalysisMessage>;

interface Job extends BackgroundAnalysisRequest {
  readonly listener: (response: BackgroundAnalysisResponse) => void;
  /** Set if the job was canceled while it ran. */
  graceTimer?: ReturnType<typeof setTimeout>;
}

/** The short analyses that follow edits, most urgent first. */
const queuedTypes: readonly BackgroundAnalysisType[] = [
  "fixes",
  "nodeFixes",
  "guess",
  "likely",
  "questions",
  "questionCount",
];
/** A canceled job gets this long to finish, which is about what a cold worker would cost. */
const graceMs = 2000;
/** One for the queue, and one for long analyses. */
const maxIdleWorkers = 2;

const rankOf = (job: Job): number => queuedTypes.indexOf(job.question.type);
const isQueued = (job: Job): boolean => rankOf(job) >= 0;
/** A worker reuses the design that it got under an ID, so the stripped design needs a stable ID of its own. */
const strippedDesignOf = memoize(withoutImages);

/**
 * Queues short analyses in one worker, which keeps its optimized code and caches across edits.
 * A long analysis starts at once and has a worker to itself. Canceling it terminates that worker.
 */
export function createBackgroundAnalysisEngine(
  startWorker: () => WorkerLike<BackgroundAnalysisMessage>,
): BackgroundAnalysisEngine {
  const queue = new Set<Job>();
  const running = new Map<Client, Job>();
  /** The queue uses the front and long analyses use the back, so each gets its last worker. */
  const idle: Client[] = [];
  const designIds = new WeakMap<Design, number>();
  let designCount = 0;

  function createClient(): Client {
    const client: Client = createWorkerClient({
      startWorker,
      onMessage: (response: BackgroundAnalysisResponse) => receive(client, response),
      onFailure: (reason) => fail(client, reason),
    });
    return client;
  }

  function run(job: Job): void {
    const { question } = job;
    // Only a comparison needs the proposals, and they can refer to the images.
    const design = "ids" in question ? job.design : strippedDesignOf(job.design);
    const client = (isQueued(job) ? idle.shift() : idle.pop()) ?? createClient();
    const designId = designIds.getOrInsertComputed(design, () => ++designCount);
    running.set(client, job);
    try {
      client.post({ type: "study", design, designId, question });
    } catch (error) {
      fail(client, errorMessageOf(error));
    }
  }

  function runNext(): void {
    const [next] = [...queue].sort(ascending(rankOf));
    if (next === undefined || [...running.values()].some(isQueued)) return;
    queue.delete(next);
    run(next);
  }

  function receive(client: Client, response: BackgroundAnalysisResponse): void {
    const job = running.get(client);
    if (job === undefined) return;
    if (response.type === "result") release(client, job);
    // A worker never retries a script that failed to download.
    if (response.type === "failure") terminate(client, job);
    if (job.graceTimer === undefined) job.listener(response);
  }

  function fail(client: Client, reason: string): void {
    receive(client, { type: "failure", message: `The background analysis failed: ${reason}` });
  }

  function release(client: Client, job: Job): void {
    clearTimeout(job.graceTimer);
    running.delete(client);
    queueMicrotask(runNext);
    if (!client.isRunning()) return;
    if (isQueued(job)) idle.unshift(client);
    else idle.push(client);
    if (idle.length > maxIdleWorkers) idle.pop()?.stop();
  }

  function terminate(client: Client, job: Job): void {
    client.stop();
    release(client, job);
  }

  function cancel(job: Job): void {
    queue.delete(job);
    const client = [...running.keys()].find((each) => running.get(each) === job);
    if (client === undefined) return;
    if (isQueued(job)) job.graceTimer ??= setTimeout(() => terminate(client, job), graceMs);
    else terminate(client, job);
  }

  return {
    start(request, listener) {
      const job: Job = { ...request, listener };
      if (isQueued(job)) {
        queue.add(job);
        // The same render may add a more urgent job.
        queueMicrotask(runNext);
      } else run(job);
      return () => cancel(job);
    },
    dispose() {
      queue.clear();
      for (const [client, job] of running) terminate(client, job);
      for (const client of idle.splice(0)) client.stop();
    },
  };
}
