import { formatRateLimit, joinClauses } from "#src/core/component-api/captions.ts";
import { defineKind } from "#src/core/component-api/define-kind.ts";
import { preset } from "#src/core/component-api/preset.ts";
import { rateLimitOf } from "#src/core/component-api/rate-limit.ts";
import { externalRules } from "#src/core/component-api/rules/external/external-rules.ts";
import { thirdPartyTraits } from "#src/core/component-api/third-party-service.ts";
import type { VisitContext } from "#src/core/component-api/visit-context.ts";
import { serveThenCall, withProbability } from "#src/core/component-api/visit-programs.ts";
import { estimate, published } from "#src/core/design/setting-builders.ts";
import type { Program } from "#src/core/engine/model/analysis-model.ts";
import { type PaymentProviderSettings, settings } from "./settings.ts";

export default defineKind({
  id: "payment-provider",
  title: "Payment provider",
  ...thirdPartyTraits,
  tags: ["payments"],
  summary: "A third-party service that processes card, wallet, and bank transfer payments.",
  keywords: ["payment", "payments", "card", "checkout", "wallet", "3-d secure", "psp"],
  settings,
  rateLimit: rateLimitOf,
  visit,
  rules: externalRules,
  caption: ({ rateLimitPerSecond }) => joinClauses("Payment provider", formatRateLimit(rateLimitPerSecond)),
  // biome-ignore format: a table
  presets: [
    preset("stripe", "Stripe", { rateLimitPerSecond: 100, burst: 100, latencyMs: 500, promisedAvailability: 0.9999 },
      published("Stripe allows 100 req/s in live mode. The 500 ms latency and 99.99% availability are estimates; no SLA was found in its terms.", "vendor", "2026-12")),
    preset("paypal", "PayPal", { latencyMs: 800 },
      estimate("PayPal publishes no rate limit. Assumes 800 ms per payment.")),
    preset("adyen", "Adyen", { latencyMs: 600, promisedAvailability: 0.9995 },
      estimate("600 ms per payment, including the bank.")),
    preset("payment-provider", "Payment provider, 100 calls/s",
      { rateLimitPerSecond: 100, latencyMs: 400, promisedAvailability: 0.9995 },
      estimate("A generic provider with 100 req/s and 400 ms latency.")),
    preset("card-payments-in-europe", "Card payments in Europe, 3-D Secure", { challengedRatio: 0.33 },
      estimate("A third of payments require confirmation in a banking app, which takes 15 s on average.")),
  ],
});

/** Processes a payment. A fraction of payments first waits for a 3-D Secure challenge. */
export function visit(context: VisitContext<PaymentProviderSettings>): Program {
  const { challengedRatio, challengeMs } = context.settings;
  const payment = serveThenCall(context);
  if (challengedRatio === 0) return payment;
  const challenge = withProbability(challengedRatio, context.pause(challengeMs, 1), context.nothing());
  return context.sequence(challenge, payment);
}
