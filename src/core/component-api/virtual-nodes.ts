import { estimate, positiveCount, quantity } from "#src/core/design/setting-builders.ts";

export const virtualNodes = quantity({
  title: "Virtual nodes per target",
  ...positiveCount,
  default: 100,
  maximum: 100_000,
  help: "Number of points per target on the hash ring. Load per target varies by about 1/√(virtual nodes) around the mean. Applies only to key hash routing.",
  source: estimate("100 virtual nodes keep load variation near 10%. Libraries use 100 to a few hundred."),
  group: "Routing",
  advanced: true,
});
