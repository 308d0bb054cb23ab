import * as v from "valibot";
import { minInstancesSetting } from "#src/core/component-api/autoscaling.ts";
import { longestAnswerMs } from "#src/core/component-api/gateway-timeout.ts";
import { healthCheckSettings, kubernetesProbes } from "#src/core/component-api/health-checks.ts";
import { machineOrServiceSettings } from "#src/core/component-api/machine-settings.ts";
import { managedField, managedServiceSetting } from "#src/core/component-api/managed-service.ts";
import { rateLimitSettings } from "#src/core/component-api/rate-limit.ts";
import { upstreamSettings } from "#src/core/component-api/upstream-settings.ts";
import { routingPolicy } from "#src/core/component-api/visit-programs.ts";
import { byDefinition, choice, estimate, quantity, ratioRange } from "#src/core/design/setting-builders.ts";

export const apiTypes = [
  { value: "rest", title: "REST API" },
  { value: "http", title: "HTTP API" },
  { value: "websocket", title: "WebSocket API" },
] as const;

export const settings = v.intersect([
  machineOrServiceSettings(4, ["machines", "requests"], {
    concurrency: 20,
    capacityPerSecond: 10_000,
    latencyMs: 2,
    mtbfHours: 4380,
    mttrMinutes: 5,
    sources: {
      capacity: estimate(
        "10,000 req/s on a few cores. Authentication and routing rules make it slower than a plain TLS proxy (15,000 req/s per core).",
      ),
      latency: estimate("2 ms to validate and forward a request."),
      failure: estimate(
        "Each machine crashes twice a year, and an orchestrator restarts it. A managed gateway uses the 99.95% SLA of Amazon API Gateway.",
      ),
    },
  }),
  rateLimitSettings,
  v.object({
    passesTo: choice({
      title: "Forward requests to",
      default: "one",
      choices: [
        { value: "one", title: "One target" },
        { value: "all", title: "All targets in parallel" },
        { value: "in-order", title: "All targets in order" },
      ],
      help: "With all targets, the gateway aggregates the responses of every target on the journey and fails if any of them fails.",
      group: "Routing",
    }),
    policy: routingPolicy("random", "instances"),
    authenticationMs: quantity({
      title: "Authentication time",
      unit: "ms",
      default: 0,
      minimum: 0,
      maximum: 1e6,
      help: "Extra worker time per request. Verifying a token signature takes about 0.1 ms. Use 0 if the capacity already includes it. Add a remote authentication service as a separate component.",
      source: byDefinition,
      group: "Request processing",
    }),
    unauthorizedRatio: quantity({
      title: "Unauthorized requests",
      ...ratioRange,
      default: 0,
      help: "Percentage of requests that fail the credential or permission check. Use 0 if the journeys include only legitimate traffic.",
      source: byDefinition,
      group: "Request processing",
    }),
    transformationMs: quantity({
      title: "Transformation time",
      unit: "ms",
      default: 0,
      minimum: 0,
      maximum: 1e6,
      help: "Extra worker time per request to parse and rewrite the body. Use 0 if bodies are forwarded unchanged.",
      source: byDefinition,
      group: "Request processing",
    }),
    longestAnswerMs,
    ...upstreamSettings,
    ...healthCheckSettings(kubernetesProbes),
    managedService: managedServiceSetting({ "amazon-api-gateway": "Amazon API Gateway" }),
    apiType: choice({
      title: "API type",
      default: "rest",
      choices: apiTypes,
      help: "Sets the price, timeout, and default latency of Amazon API Gateway.",
      source: estimate("Assumes the most expensive type. An HTTP API adds about 10 ms, and the others add 30 ms."),
      ...managedField,
    }),
  }),
  minInstancesSetting,
]);

export type ApiGatewaySettings = v.InferOutput<typeof settings>;
