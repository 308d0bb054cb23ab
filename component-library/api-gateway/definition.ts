import { formatRateLimit, formatUnits, joinClauses } from "#src/core/component-api/captions.ts";
import { machineOrManagedCost, requestsOf } from "#src/core/component-api/cost.ts";
import { defineKind } from "#src/core/component-api/define-kind.ts";
import { frameworks } from "#src/core/component-api/deployment/frameworks.ts";
import { rejoinMsOf } from "#src/core/component-api/health-checks.ts";
import { automaticRestart, preset } from "#src/core/component-api/preset.ts";
import { rateLimitOf } from "#src/core/component-api/rate-limit.ts";
import { serviceTimeMs, servingOf } from "#src/core/component-api/serving-settings.ts";
import { nginxUpstream, proxyDetectionMs, upstreamHint } from "#src/core/component-api/upstream-settings.ts";
import {
  commonSlas,
  dispatchOf,
  parallelReliability,
  routeUnlessRejected,
} from "#src/core/component-api/visit-programs.ts";
import { estimate, published } from "#src/core/design/setting-builders.ts";
import { amazonApiGatewayOf, deriveAmazonApiGateway } from "./amazon-api-gateway.ts";
import { rules } from "./rules.ts";
import { settings } from "./settings.ts";

/** Gateways that are built on nginx keep its retries, but choose instances themselves and don't eject them. */
const { policy, retryOn, retryWrites } = nginxUpstream;
const nginxRetries = (retries: number) => ({ policy, retries, retryOn, retryWrites, retryTarget: "other" });

export default defineKind({
  id: "api-gateway",
  title: "API gateway",
  category: "traffic",
  role: "router",
  tags: ["stateless"],
  summary: "Authenticates each request and routes it to the service for its journey.",
  keywords: ["gateway", "ingress", "bff", "aws api gateway", "transformation", "entry", "graphql", "gw"],
  settings,
  derive: deriveAmazonApiGateway,
  managedService: amazonApiGatewayOf,
  cost: machineOrManagedCost(({ reads, writes }) => ({
    uses: [requestsOf("api-request", reads + writes)],
    explanation: "A managed gateway is billed per request.",
  })),
  serving: servingOf,
  rateLimit: rateLimitOf,
  /**
   * Rejects unauthorized requests. Routes each other request over the connection that lists its journey, or else by
   * weight.
   */
  visit: (context) => {
    const { authenticationMs, transformationMs, unauthorizedRatio, passesTo } = context.settings;
    const workFactor = 1 + (authenticationMs + transformationMs) / serviceTimeMs(context.settings);
    const fanOut = passesTo === "one" ? undefined : passesTo === "all" ? context.callAll() : context.callsInOrder();
    return context.serve(routeUnlessRejected(context, unauthorizedRatio, fanOut), 1, workFactor);
  },
  edges: (config) => ({
    admission: "asks",
    quotaPolicy: config.limiterPolicy,
    ...(config.passesTo !== "one" && { callsAllTargets: true }),
    ...upstreamHint(config),
  }),
  routing: ({ policy }) => dispatchOf(policy),
  detectionMs: proxyDetectionMs,
  returnMs: rejoinMsOf,
  rules,
  isUnlimited: ({ productId }) => productId !== "azure-api-management",
  reliability: (config) =>
    parallelReliability(
      config,
      "Estimate: each machine crashes twice a year. A managed gateway has a 99.95% SLA.",
      commonSlas,
    ),
  managedSla: 0.9995,
  caption: ({ instances, rateLimitPerSecond }) =>
    joinClauses(formatUnits(instances, "instance"), formatRateLimit(rateLimitPerSecond)),
  work: { cpuMsPerKilobyte: 0.002 },
  products: frameworks,
  // biome-ignore format: a table
  presets: [
    preset("kong-with-api-keys-and-rate-limits", "Kong with API keys and rate limits, 4 cores",
      { productId: "kong-with-plugins", instances: 2, concurrency: 4, capacityPerSecond: 5000, latencyMs: 2,
        limiterPolicy: "fixed-window", ...nginxRetries(5) },
      estimate("8,000 req/s on four cores without plugins, minus a third for API keys and rate limiting. Kong defaults to 5 retries.")),
    preset("apigee", "Apigee",
      { billing: "requests", concurrency: 100, capacityPerSecond: 5000, latencyMs: 20, promisedAvailability: 0.9999 },
      estimate("The provider manages capacity. 20 ms includes policy evaluation. The 99.99% SLA is unverified.")),
    preset("azure-api-management", "Azure API Management, one unit",
      { billing: "requests", concurrency: 20, capacityPerSecond: 1000, latencyMs: 20, promisedAvailability: 0.9995 },
      estimate("About 1,000 req/s per unit in the basic tiers, as commonly measured. The vendor doesn't guarantee this rate.")),
    preset("spring-cloud-gateway", "Spring Cloud Gateway, 4 cores",
      { concurrency: 4, capacityPerSecond: 8000, latencyMs: 1, ...automaticRestart },
      estimate("2,000 req/s per core: a JVM event loop is slower than a proxy written in C.")),
    preset("nginx-ingress", "NGINX ingress, 4 cores",
      { instances: 2, concurrency: 4, capacityPerSecond: 40_000, latencyMs: 0.3, ...nginxRetries(2),
        ...automaticRestart },
      estimate("10,000 req/s per core with ingress rules, compared with 15,000 for a plain TLS proxy. qingwave/ingress-nginx-benchmark reaches 5,800 per 2.1 GHz hardware thread. ingress-nginx defaults to 3 tries.")),
    preset("tyk", "Tyk, 4 cores",
      { concurrency: 4, capacityPerSecond: 10_000, latencyMs: 1, ...automaticRestart },
      estimate("2,500 req/s per core, typical of Go gateways with API keys and rate limits.")),
    preset("gateway-with-payload-transformation", "Gateway with payload transformation, 4 cores",
      { concurrency: 4, capacityPerSecond: 8000, latencyMs: 1, transformationMs: 1.5, ...automaticRestart },
      estimate("2,000 req/s per core without transformation. Parsing and rewriting a body adds 1.5 ms.")),
    preset("gateway-with-token-verification", "Gateway with token verification, 4 cores",
      { concurrency: 4, capacityPerSecond: 8000, latencyMs: 1, authenticationMs: 0.1, unauthorizedRatio: 0.02,
        ...automaticRestart },
      estimate("2,000 req/s per core without verification. A signature check adds 0.1 ms, and 2% of requests have no valid token.")),
    preset("kong", "Kong, 4 cores",
      { instances: 2, concurrency: 4, capacityPerSecond: 8000, latencyMs: 1, ...nginxRetries(5) },
      estimate("2,000 req/s per core with a few plugins. Kong defaults to 5 retries.")),
    preset("amazon-api-gateway-default-quota", "Amazon API Gateway, default quota",
      { managedService: "amazon-api-gateway", rateLimitPerSecond: 10_000, burst: 5000, promisedAvailability: 0.9995 },
      published("Amazon API Gateway quotas: 10,000 req/s per account per region, a burst of 5,000, and a 29 s timeout. The 30 ms latency is an estimate.", "vendor", "2023-06")),
    preset("amazon-api-gateway", "Amazon API Gateway",
      { managedService: "amazon-api-gateway", promisedAvailability: 0.9995 },
      published("Amazon API Gateway has a 10,000 req/s quota and a 29 s timeout. The 30 ms latency is an estimate.", "vendor", "2023-06")),
    preset("managed-api-gateway", "Managed API gateway",
      { latencyMs: 20, concurrency: 2000, capacityPerSecond: 100_000, billing: "requests",
        promisedAvailability: 0.9995 },
      estimate("Estimates, not one vendor's numbers: 20 ms per request, an unknown quota, and a 99.95% SLA.")),
    preset("aws-appsync", "AWS AppSync",
      { latencyMs: 20, concurrency: 2000, capacityPerSecond: 100_000, billing: "requests",
        promisedAvailability: 0.9995 },
      estimate("Assumes the speed and SLA of a typical managed gateway. AppSync's request quota isn't modeled.")),
  ],
});
