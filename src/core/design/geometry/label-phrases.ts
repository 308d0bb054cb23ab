/** The phrases of a connection's label that get abbreviated or replaced after the label is written. */
export const labelPhrases = {
  miss: "on cache miss",
  hit: "on cache hit",
  writeOrMiss: "on write or miss",
  writeOrHit: "on write or hit",
  ofRequests: "of requests",
  perRequest: "per request",
} as const;
