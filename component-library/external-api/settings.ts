import * as v from "valibot";
import { rateLimitSettings } from "#src/core/component-api/rate-limit.ts";
import { thirdPartySettings } from "#src/core/component-api/third-party-service.ts";
import { estimate } from "#src/core/design/setting-builders.ts";

export const settings = v.intersect([
  thirdPartySettings(150, estimate("150 ms for an internet call to a service that has downstream dependencies.")),
  rateLimitSettings,
]);
