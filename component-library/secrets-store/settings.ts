import * as v from "valibot";
import { membersSetting } from "#src/core/component-api/consensus-members.ts";
import { machineOrServiceSettings } from "#src/core/component-api/machine-settings.ts";
import { rateLimitSettings } from "#src/core/component-api/rate-limit.ts";
import { failoverSettings } from "#src/core/component-api/replication.ts";
import { estimate } from "#src/core/design/setting-builders.ts";

export const settings = v.intersect([
  machineOrServiceSettings(2, ["machines", "requests"], {
    concurrency: 8,
    capacityPerSecond: 2000,
    latencyMs: 5,
    mtbfHours: 4380,
    mttrMinutes: 60,
    sources: {
      capacity: estimate("One active member serves 2,000 reads/s, including authorization and audit logging."),
      latency: estimate("5 ms to check the policy, decrypt the secret, and write the audit log."),
      failure: estimate("Two crashes per member per year (4,380 h MTBF), and 60 minutes to recover and catch up."),
    },
  }),
  v.object({
    members: membersSetting(3),
    ...failoverSettings({
      failureDetectionMs: 2500,
      promotionMs: 5000,
      sources: {
        detection: estimate("2.5 s for followers to detect a leader failure."),
        promotion: estimate("5 s for another member to unlock its state and start serving."),
      },
    }),
  }),
  rateLimitSettings,
]);
