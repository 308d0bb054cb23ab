import { workerStopped } from "#src/core/util/load-error.ts";
/** The subset of `Worker` that clients use, so that tests can pass a fake. */
export interface WorkerLike<Request> {
  postMessage(request: Request, options?: StructuredSerializeOptions): void;
  terminate(): void;
  onmessage: ((event: MessageEvent) => void) | null;
  onerror: ((event: ErrorEvent) => void) | null;
  onmessageerror: ((event: MessageEvent) => void) | null;
}

export interface WorkerClient<Request> {
  post(request: Request, transfer?: Transferable[]): void;
  /** Terminates the worker and drops its pending messages. */
  stop(): void;
  isRunning(): boolean;
}

interface WorkerClientOptions<Request, Message> {
  readonly startWorker: () => WorkerLike<Request>;
  readonly onMessage: (message: Message) => void;
  /** Called after the client has terminated a failed worker. */
  readonly onFailure: (reason: string) => void;
  /** The reason to report if the error has no message, as when the script fails to load. */
  readonly defaultReason?: string;
}

export function createWorkerClient<Request, Message = unknown>(
  options: WorkerClientOptions<Request, Message>,
): WorkerClient<Request> {
  const { startWorker, onMessage, onFailure, defaultReason = workerStopped } = options;
  let current: WorkerLike<Request> | null = null;

  function stop(): void {
    current?.terminate();
    current = null;
  }

  function start(): WorkerLike<Request> {
    const worker = startWorker();
    const fail = (reason: string): void => {
      if (worker !== current) return;
      stop();
      onFailure(reason);
    };
    worker.onmessage = ({ data }) => {
      if (worker === current) onMessage(data);
    };
    worker.onerror = (event) => {
      event.preventDefault?.();
      fail(event.message || defaultReason);
    };
    worker.onmessageerror = () => fail("the worker's response couldn't be read");
    return worker;
  }

  return {
    post(request, transfer = []) {
      current ??= start();
      current.postMessage(request, { transfer });
    },
    stop,
    isRunning: () => current !== null,
  };
}

interface WorkerJob<Message, Output>
  extends Pick<WorkerClientOptions<unknown, Message>, "startWorker" | "defaultReason"> {
  readonly request: unknown;
  readonly transfer?: Transferable[];
  readonly signal?: AbortSignal;
  readonly onMessage: (
    message: Message,
    finish: (output: Output) => void,
    post: (request: unknown) => void,
  ) => void | Promise<void>;
}

/** Runs a job in its own worker until `onMessage` calls `finish`. Rejects if the job fails or the signal aborts. */
export function runWorkerJob<Message, Output>(job: WorkerJob<Message, Output>): Promise<Output> {
  const { signal } = job;
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted();
    const endWith =
      <Value>(settle: (value: Value) => void) =>
      (value: Value): void => {
        client.stop();
        signal?.removeEventListener("abort", abort);
        settle(value);
      };
    const fail = endWith<unknown>(reject);
    const abort = (): void => fail(signal?.reason);
    // An async handler can run after the job ends. Drop its requests then, because they would start another worker.
    const post = (request: unknown): void => {
      if (client.isRunning()) client.post(request);
    };
    const handle = async (message: Message): Promise<void> => job.onMessage(message, endWith(resolve), post);
    const client: WorkerClient<unknown> = createWorkerClient<unknown, Message>({
      ...job,
      onMessage: (message) => void handle(message).catch(fail),
      onFailure: (reason) => fail(new Error(reason)),
    });
    signal?.addEventListener("abort", abort);
    client.post(job.request, job.transfer);
  });
}
