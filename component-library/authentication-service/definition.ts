import * as v from "valibot";
import { minInstancesSetting } from "#src/core/component-api/autoscaling.ts";
import { formatRateLimit, formatUnits, joinClauses } from "#src/core/component-api/captions.ts";
import { machineCost } from "#src/core/component-api/cost.ts";
import { defineKind } from "#src/core/component-api/define-kind.ts";
import { machineOrServiceSettings } from "#src/core/component-api/machine-settings.ts";
import { preset } from "#src/core/component-api/preset.ts";
import { rateLimitOf, rateLimitSettings } from "#src/core/component-api/rate-limit.ts";
import { servingOf } from "#src/core/component-api/serving-settings.ts";
import { callPriceSettings, thirdPartyCalls } from "#src/core/component-api/third-party-service.ts";
import { commonSlas, parallelReliability, serveThenCall } from "#src/core/component-api/visit-programs.ts";
import { estimate, published } from "#src/core/design/setting-builders.ts";

const settings = v.intersect([
  machineOrServiceSettings(8, ["machines", "requests"], {
    concurrency: 8,
    capacityPerSecond: 1000,
    latencyMs: 10,
    sources: {
      capacity: estimate(
        "1,000 token validations per second on eight cores. With a 100 ms password hash, the same cores handle 80 logins/s.",
      ),
      latency: estimate("10 ms to look up a session and sign or verify a token."),
    },
  }),
  rateLimitSettings,
  callPriceSettings,
  minInstancesSetting,
]);

const hostedSpeed = { concurrency: 1000, capacityPerSecond: 10_000, latencyMs: 150 };

export default defineKind({
  id: "authentication-service",
  title: "Authentication service",
  category: "support",
  role: "server",
  tags: ["application", "stateless"],
  summary: "Authenticates callers, and issues and validates tokens.",
  keywords: [
    "auth",
    "login",
    "identity provider",
    "idp",
    "oauth",
    "oidc",
    "openid",
    "saml",
    "sso",
    "jwt",
    "token",
    "session",
    "iam",
    "authorization",
  ],
  settings,
  cost: (config, use) =>
    config.billing === "machines" && config.pricePerCall === null
      ? machineCost(config, use)
      : {
          uses: [thirdPartyCalls(config, use)],
          explanation: "A hosted identity provider bills by use. Set its price per call or its monthly cost.",
        },
  serving: servingOf,
  edges: () => ({ admission: "answers" }),
  visit: serveThenCall,
  rateLimit: rateLimitOf,
  reliability: (config) =>
    parallelReliability(
      config,
      "Estimate: each instance crashes twice a year. A managed service has a 99.9% SLA.",
      commonSlas,
    ),
  caption: ({ instances, rateLimitPerSecond }) =>
    joinClauses(formatUnits(instances, "instance"), formatRateLimit(rateLimitPerSecond)),
  work: {
    // A login adds a password hash of about 100 ms to an 8 ms token request.
    workloads: { light: 0.25, typical: 1, heavy: 13.5 },
    workloadTitles: { light: "Token checks", typical: "Token requests", heavy: "Password logins" },
  },
  fixedSizeProducts: ["amazon-cognito", "auth0", "okta", "microsoft-entra-id", "firebase-authentication"],
  // biome-ignore format: a table
  presets: [
    preset("keycloak", "Keycloak, 2 instances",
      { productId: "keycloak", cpusPerInstance: 4, capacityPerSecond: 500, instances: 2, concurrency: 4, latencyMs: 20 },
      published("A Keycloak maintainer measured 106 ms of CPU time per Argon2 password hash (1,000 hashes in 6.6 s on 16 threads). 8 ms per token request is an estimate.", "vendor", "2024-03")),
    preset("logins-with-a-100-ms-password-hash", "Logins with a 100 ms password hash, 8 cores", { workload: "heavy" },
      estimate("A deliberately slow password hash uses one of 8 cores for 100 ms per login.")),
    preset("amazon-cognito-default-quota", "Amazon Cognito, default quota",
      { productId: "amazon-cognito", ...hostedSpeed,
        rateLimitPerSecond: 120, burst: 120, promisedAvailability: 0.999 },
      published("Amazon Cognito quota: 120 sign-ins/s per account per region. The 150 ms latency is an estimate.", "vendor", "2026-12")),
    preset("auth0", "Auth0",
      { ...hostedSpeed, promisedAvailability: 0.9999 },
      estimate("A call over the internet takes 150 ms. Rate limits vary by plan and endpoint.")),
    preset("okta", "Okta",
      { ...hostedSpeed, promisedAvailability: 0.9999 },
      estimate("A call over the internet takes 150 ms. Rate limits vary by endpoint and license.")),
    preset("microsoft-entra-id", "Microsoft Entra ID",
      { ...hostedSpeed, promisedAvailability: 0.9999 },
      estimate("The provider manages capacity. A call over the internet takes 150 ms.")),
    preset("ldap-directory", "LDAP directory",
      { concurrency: 16, capacityPerSecond: 5000, latencyMs: 4, mttrMinutes: 60, commonCauseShare: 0.1 },
      estimate("5,000 indexed in-memory lookups per second.")),
    preset("firebase-authentication", "Firebase Authentication",
      { ...hostedSpeed, promisedAvailability: 0.9995 },
      estimate("The provider manages capacity. A call over the internet takes 150 ms.")),
    preset("amazon-cognito-billed-by-use", "Amazon Cognito, billed by use",
      { productId: "amazon-cognito", rateLimitPerSecond: 120, burst: 120, billing: "requests",
        promisedAvailability: 0.999 },
      published('The quota and SLA of "Amazon Cognito, default quota": 120 sign-ins/s and 99.9%. 150 ms is an estimate.', "vendor", "2026-12")),
    preset("managed-identity-provider", "Managed identity provider",
      { latencyMs: 150, concurrency: 1500, capacityPerSecond: 10_000, billing: "requests",
        promisedAvailability: 0.9999 },
      estimate("Estimates, not one vendor's numbers: 150 ms per request, and a 99.99% SLA. The rate limit depends on your plan.")),
  ],
});
