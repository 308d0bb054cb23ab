import type { Design } from "#src/core/design/document.ts";
import { fitServiceRates } from "./fit-service-rates.ts";

/**
 * Derives the scales that give each service and connection the rate that the user set. Returns the design itself if
 * they are up to date. Run it after inference, because it builds on the guesses.
 */
export function fitRates(design: Design): Design {
  return fitServiceRates(design);
}
