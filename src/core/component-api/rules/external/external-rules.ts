import { breakingChangeRule, dataQualityRule } from "./api-contract.ts";
import { costOverrunRule } from "./cost-overrun.ts";
import { rateLimitedRule } from "./rate-limited.ts";
import { thirdPartyDownRule } from "./third-party-down.ts";
import { thirdPartyHangRule } from "./third-party-hang.ts";

export const externalRules = [
  thirdPartyDownRule,
  rateLimitedRule,
  thirdPartyHangRule,
  breakingChangeRule,
  costOverrunRule,
  dataQualityRule,
] as const;
