import * as v from "valibot";
import { machineOrServiceSettings } from "#src/core/component-api/machine-settings.ts";
import { rateLimitSettings } from "#src/core/component-api/rate-limit.ts";
import { estimate } from "#src/core/design/setting-builders.ts";

export const settings = v.intersect([
  machineOrServiceSettings(8, ["machines", "requests"], {
    concurrency: 8,
    capacityPerSecond: 1000,
    latencyMs: 10,
    mtbfHours: 4380,
    mttrMinutes: 5,
    sources: {
      capacity: estimate(
        "1,000 token validations per second on eight cores. With a 100 ms password hash, the same cores handle 80 logins/s.",
      ),
      latency: estimate("10 ms to look up a session and sign or verify a token."),
      failure: estimate(
        "Each instance crashes twice a year (MTBF 4,380 h), and an orchestrator replaces it in 5 minutes.",
      ),
    },
  }),
  rateLimitSettings,
]);
