import { authorizerHints } from "#src/core/component-api/authorizer.ts";
import { defineKind } from "#src/core/component-api/define-kind.ts";
import { preset } from "#src/core/component-api/preset.ts";
import { servingOf } from "#src/core/component-api/serving-settings.ts";
import type { VisitContext } from "#src/core/component-api/visit-context.ts";
import { parallelReliability, serveThenCall, withProbability } from "#src/core/component-api/visit-programs.ts";
import { defined, estimate, published } from "#src/core/design/setting-builders.ts";
import type { Program } from "#src/core/engine/model/analysis-model.ts";
import {
  deriveFunction,
  functionCaption,
  functionCost,
  functionServiceOf,
  isUnlimitedFunction,
} from "./function-service.ts";
import { type ServerlessFunctionSettings, settings } from "./settings.ts";

export default defineKind({
  id: "serverless-function",
  title: "Serverless function",
  category: "compute",
  role: "server",
  tags: ["application", "stateless", "serverless"],
  summary: "Runs on demand with one request per instance. New instances incur a cold start.",
  keywords: ["function", "faas", "function as a service", "cold start"],
  settings,
  derive: deriveFunction,
  managedService: functionServiceOf,
  cost: functionCost,
  serving: servingOf,
  visit,
  edges: authorizerHints,
  rateLimit: ({ requestsPerCopyPerSecond, concurrency, instances }) =>
    requestsPerCopyPerSecond === null
      ? null
      : {
          policy: "token-bucket",
          ratePerSecond: requestsPerCopyPerSecond * concurrency * instances,
          // The token bucket stores one second of requests.
          burst: Math.max(1, Math.round(requestsPerCopyPerSecond * concurrency * instances)),
          windowMs: 1000,
          growsWithInstances: true,
        },
  reliability: (settings) =>
    parallelReliability(settings, "Managed function SLA of 99.95%, assuming one-hour outages.", 0.9995),
  isUnlimited: isUnlimitedFunction,
  hasUnknownLimit: (_, configured) => configured["accountConcurrency"] === null,
  caption: functionCaption,
  // biome-ignore format: a table
  presets: [
    preset("aws-lambda-nodejs-or-python", "AWS Lambda, Node.js or Python", { managedService: "lambda" },
      published("At 512 MB, cold starts take 150 to 400 ms for Node.js and 150 to 500 ms for Python.", "secondary", "2026")),
    preset("aws-lambda-java", "AWS Lambda, Java", { managedService: "lambda", runtime: "java" },
      published("At 512 MB, Java cold starts take 800 to 2,500 ms.", "secondary", "2026")),
    preset("aws-lambda-go", "AWS Lambda, Go", { managedService: "lambda", runtime: "go" },
      published("At 512 MB, Go cold starts take 80 to 250 ms.", "secondary", "2026")),
    preset("aws-lambda-provisioned-concurrency", "AWS Lambda, provisioned concurrency",
      { managedService: "lambda", coldRatio: 0, reservedConcurrency: 100, provisionedConcurrency: 100 },
      published("AWS Lambda allows 10 req/s per instance, so 100 provisioned instances serve 1,000 req/s.", "vendor", "2026-12")),
    preset("aws-lambda-once-a-minute", "AWS Lambda, once a minute", { managedService: "lambda", requestsPerSecond: 0.0167 },
      defined("The cold start ratio is computed for one request per minute.")),
    preset("google-cloud-functions", "Google Cloud Functions", { runtime: "nodejs", coldStartMs: 400, accountConcurrency: null },
      estimate("400 ms per cold start, slightly more than AWS Lambda.")),
    preset("azure-functions", "Azure Functions, consumption plan",
      { runtime: "nodejs", coldStartMs: 1000, accountConcurrency: 20_000, requestsPerCopyPerSecond: null },
      estimate("Azure documents a limit of 200 instances on Windows and 100 on Linux, where Flex Consumption replaces this plan. The concurrency of 100 per instance is unverified. The 1 s cold start is an estimate.")),
    preset("google-cloud-run", "Google Cloud Run, concurrency 80",
      { accountConcurrency: 8000, containerCpus: 1, coldStartMs: 1000, requestsPerCopyPerSecond: null },
      published("Google Cloud Run defaults to 80 concurrent requests per instance. This preset uses 100 instances. The 1 s cold start is an estimate.", "vendor", "2026-12")),
    preset("cloudflare-workers", "Cloudflare Workers",
      { latencyMs: 10, coldStartMs: 5, holdsWorkerWhileWaiting: false, requestsPerCopyPerSecond: null },
      estimate("Cold starts take 5 ms because functions share a process. Each request takes 10 ms. Cloudflare documents no general limit on requests per second.")),
    preset("edge-function-platform", "Edge function platform",
      { latencyMs: 10, coldStartMs: 5, holdsWorkerWhileWaiting: false, accountConcurrency: null },
      estimate("Estimates, not one vendor's numbers: 10 ms per request, and 5 ms per cold start.")),
    preset("serverless-container-platform", "Serverless container platform",
      { containerCpus: 1, coldStartMs: 1000, accountConcurrency: null },
      estimate("Estimates, not one vendor's numbers: one vCPU per container, and 1 s per cold start.")),
    preset("function-platform", "Function platform", { accountConcurrency: null },
      estimate("Estimates, not one vendor's numbers: the default latency and cold start, and no known quota.")),
  ],
});

/** Adds a cold start to a fraction of requests. Downstream calls run in the same function instance. */
export function visit(context: VisitContext<ServerlessFunctionSettings>): Program {
  const { coldRatio, coldStartMs } = context.settings;
  if (coldRatio === 0 || coldStartMs === 0) return serveThenCall(context);
  const coldStart = withProbability(coldRatio, context.pause(coldStartMs, 0), context.nothing());
  return context.serve(context.sequence(coldStart, context.callsInOrder()));
}
