import * as v from "valibot";
import { byDefinition, choice, estimate, type SettingSource } from "#src/core/design/setting-builders.ts";
import { type ComponentCost, type MonthlyUsage, requestsOf } from "./cost.ts";
import type { ServingSettings } from "./kind.ts";
import { servingSettings } from "./serving-settings.ts";
import { commonSlas, parallelReliability } from "./visit-programs.ts";

const integrationSettings = v.object({
  interfaceVersion: choice({
    title: "API version",
    default: "not-stated",
    choices: [
      { value: "not-stated", title: "Not set" },
      { value: "pinned", title: "Pinned or contract-tested" },
      { value: "current", title: "Always latest" },
    ],
    help: "Whether calls pin an API version or contract tests detect changes. Doesn't affect metrics.",
    source: byDefinition,
    group: "Failure",
    advanced: true,
  }),
  answerChecks: choice({
    title: "Response validation",
    default: "not-stated",
    choices: [
      { value: "not-stated", title: "Not set" },
      { value: "checked", title: "Validated" },
      { value: "trusted", title: "Not validated" },
    ],
    help: "Whether you validate the type, range, and size of responses before you use or store them. Doesn't affect metrics.",
    source: byDefinition,
    group: "Failure",
    advanced: true,
  }),
});

/** Settings for a third-party service. Default concurrency is high so that the service isn't the bottleneck. */
export function thirdPartySettings(latencyMs: number, latency: SettingSource) {
  const serving = servingSettings({
    concurrency: 1500,
    capacityPerSecond: 10_000,
    latencyMs,
    mtbfHours: 999,
    mttrMinutes: 60,
    sources: {
      capacity: estimate(
        "The provider's capacity is unknown, so 10,000 req/s keeps it from being the bottleneck. Set its quota as the rate limit.",
      ),
      latency,
      failure: estimate("A typical 99.9% SLA: one-hour outages every 999 h. Replace it with your provider's SLA."),
    },
  });
  return v.intersect([serving, integrationSettings]);
}

export function thirdPartyCost(_settings: unknown, { reads, writes }: MonthlyUsage): ComponentCost {
  return {
    uses: [requestsOf("external-call", reads + writes)],
    explanation:
      "Third-party services have no default price. Set a per-call price in the design, or a monthly cost on the component.",
    location: "outside",
  };
}

export function thirdPartyReliability(settings: ServingSettings) {
  return parallelReliability(settings, "Estimate: a typical 99.9% SLA with one-hour outages.", commonSlas);
}

export const thirdPartyScalingNote = "You can't add instances to a third-party service.";
