import * as v from "valibot";
import { formatRateLimit, joinClauses } from "#src/core/component-api/captions.ts";
import { defineKind } from "#src/core/component-api/define-kind.ts";
import { preset } from "#src/core/component-api/preset.ts";
import { rateLimitOf, rateLimitSettings } from "#src/core/component-api/rate-limit.ts";
import { externalRules } from "#src/core/component-api/rules/external/external-rules.ts";
import { thirdPartySettings, thirdPartyTraits } from "#src/core/component-api/third-party-service.ts";
import { serveThenCall } from "#src/core/component-api/visit-programs.ts";
import { byDefinition, estimate, published, quantity } from "#src/core/design/setting-builders.ts";

const settings = v.intersect([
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

type NotificationProviderSettings = v.InferOutput<typeof settings>;

/** Converts the rate limit from SMS segments or email recipients to whole messages. */
function messageRateLimitOf(settings: NotificationProviderSettings): ReturnType<typeof rateLimitOf> {
  const limit = rateLimitOf(settings);
  if (limit === null) return null;
  const { partsPerMessage } = settings;
  return {
    ...limit,
    ratePerSecond: limit.ratePerSecond / partsPerMessage,
    burst: Math.max(1, Math.floor(limit.burst / partsPerMessage)),
  };
}

export default defineKind({
  id: "notification-provider",
  title: "Notification provider",
  ...thirdPartyTraits,
  summary: "A rate-limited third-party service that sends email, SMS, and push notifications.",
  keywords: [
    "notification",
    "email",
    "mail",
    "sms",
    "text message",
    "push notification",
    "message sender",
    "firebase",
    // Former preset names stay searchable.
    "text messages of three parts",
  ],
  settings,
  rateLimit: messageRateLimitOf,
  /** Doesn't wait for delivery to the recipient. Outgoing connections are callbacks. */
  visit: serveThenCall,
  rules: externalRules,
  caption: ({ rateLimitPerSecond }) => joinClauses("Notification provider", formatRateLimit(rateLimitPerSecond)),
  // biome-ignore format: a table
  presets: [
    preset("twilio-sms-from-one-long-code", "Twilio, SMS from one long code",
      { rateLimitPerSecond: 1, burst: 10, limiterPolicy: "leaky-bucket", latencyMs: 250, promisedAvailability: 0.9995 },
      published("Twilio sends 1 message/s per long code and queues the excess. In the US, the limit for a registered number (A2P 10DLC) depends on its trust score (unverified).", "vendor", "2026-12")),
    preset("twilio-sms-from-a-short-code", "Twilio, SMS from a short code",
      { rateLimitPerSecond: 100, burst: 1000, limiterPolicy: "leaky-bucket", latencyMs: 250,
        promisedAvailability: 0.9995 }, published("Twilio sends 100 messages/s per short code.", "vendor", "2026-12")),
    preset("amazon-ses", "Amazon SES, email", { latencyMs: 150, promisedAvailability: 0.999, pricePerCall: 0.0001 },
      estimate("Outside the sandbox, AWS sets the sending rate per account. 1,000 emails cost $0.10 (secondary sources).")),
    preset("sendgrid", "SendGrid, email",
      { rateLimitPerSecond: 10_000, burst: 10_000, concurrency: 3000, capacityPerSecond: 20_000, latencyMs: 200,
        promisedAvailability: 0.9995 },
      published("SendGrid allows 10,000 req/s to its Mail Send endpoint (v3 Mail Send FAQ). The 200 ms latency is an estimate.", "vendor", "2026-12")),
    preset("mailgun", "Mailgun, email", { latencyMs: 200 },
      estimate("Assumes 200 ms. Limits vary by plan.")),
    preset("firebase-cloud-messaging", "Firebase Cloud Messaging (FCM), push",
      { rateLimitPerSecond: 10_000, burst: 10_000, concurrency: 3000, capacityPerSecond: 20_000, latencyMs: 200 },
      published("Firebase Cloud Messaging allows 600,000 messages/min per project.", "vendor", "2026-12")),
    preset("apple-push-notification-service", "Apple Push Notification service (APNs)", { latencyMs: 150 },
      estimate("Apple publishes no rate limit. Assumes 150 ms over a persistent connection.")),
    preset("message-sender", "Message sender, 30 calls/s", { rateLimitPerSecond: 30, burst: 30, latencyMs: 250 },
      estimate("A generic provider with 30 req/s and 250 ms latency.")),
    preset("text-messages", "Text messages, 3 segments each",
      { rateLimitPerSecond: 100, burst: 1000, limiterPolicy: "leaky-bucket", partsPerMessage: 3 },
      estimate("Messages of 300 to 450 characters, with a limit of 100 SMS segments/s.")),
  ],
});
