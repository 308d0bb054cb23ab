import * as v from "valibot";
import { rateLimitSettings } from "#src/core/component-api/rate-limit.ts";
import { thirdPartySettings } from "#src/core/component-api/third-party-service.ts";
import { byDefinition, durationRange, estimate, quantity, ratioRange } from "#src/core/design/setting-builders.ts";

const group = "Customer authentication";

export const settings = v.intersect([
  thirdPartySettings(500, estimate("500 ms per payment, including the call to the customer's bank.")),
  rateLimitSettings,
  v.object({
    challengedRatio: quantity({
      title: "3-D Secure challenge rate",
      ...ratioRange,
      default: 0,
      help: "Percentage of payments that the customer must confirm with a code or fingerprint. Use 0 if there's no challenge or the journey ends before it.",
      source: byDefinition,
      group,
    }),
    challengeMs: quantity({
      title: "Challenge duration",
      ...durationRange,
      default: 15_000,
      help: "Mean time for the customer to complete a challenge. It uses no provider capacity.",
      source: estimate("15 s to open the banking app and approve the payment."),
      group,
    }),
  }),
]);

export type PaymentProviderSettings = v.InferOutput<typeof settings>;
