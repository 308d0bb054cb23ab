import * as v from "valibot";
import { rateLimitOf, rateLimitSettings } from "#src/core/component-api/rate-limit.ts";
import { thirdPartySettings } from "#src/core/component-api/third-party-service.ts";
import { byDefinition, estimate, quantity } from "#src/core/design/setting-builders.ts";

export const settings = v.intersect([
  thirdPartySettings(200, estimate("200 ms for the provider to accept a message, excluding delivery.")),
  rateLimitSettings,
  v.object({
    partsPerMessage: quantity({
      title: "Segments or recipients per message",
      unit: "count",
      default: 1,
      minimum: 1,
      maximum: 1e6,
      help: "Each SMS segment or email recipient counts against the rate limit. An SMS over 160 characters is split into 153-character segments.",
      source: byDefinition,
      group: "Rate limit",
    }),
  }),
]);

export type NotificationProviderSettings = v.InferOutput<typeof settings>;

/** Converts the rate limit from SMS segments or email recipients to whole messages. */
export function messageRateLimitOf(settings: NotificationProviderSettings): ReturnType<typeof rateLimitOf> {
  const limit = rateLimitOf(settings);
  if (limit === null) return null;
  const { partsPerMessage } = settings;
  return {
    ...limit,
    ratePerSecond: limit.ratePerSecond / partsPerMessage,
    burst: Math.max(1, Math.floor(limit.burst / partsPerMessage)),
  };
}
