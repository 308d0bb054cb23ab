import { toggle } from "#src/core/design/setting-builders.ts";
import type { EdgeHints } from "./kind.ts";

export const authorizesRequests = toggle({
  title: "Authorizer",
  default: false,
  help: "A gateway calls this component before it routes each request, as it calls an authentication service.",
  group: "Routing",
  advanced: true,
});

export function authorizerHints(settings: { readonly authorizesRequests: boolean }): Partial<EdgeHints> {
  return { ...(settings.authorizesRequests && { admission: "answers" }) };
}
