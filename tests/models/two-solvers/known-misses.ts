/**
 * Metrics that the unrefined formulas get wrong by more than the tolerance, by design index. Most are percentiles at a
 * queue with few slots or constant service times, or follow from simultaneous async calls. The model accuracy page lists
 * these designs.
 */
export const knownMisses: Readonly<Record<number, readonly string[]>> = {
  2: ["node n1 waitP99"],
  13: ["node n1 waitP99"],
  77: ["node n4 utilization", "edge e3 callsPerSecond", "edge e8 callsPerSecond"],
  // The formula spreads a rare cold start over all requests. The analysis refines this queue by simulation.
  113: ["node n0 waitP99"],
  126: ["node n0 waitP99"],
  134: ["node n2 queueLength", "node n2 waitMean", "node n2 residenceMean"],
  136: ["journey write completedPerSecond"],
  151: ["journey other p99", "node n0 waitP99", "node n0 residenceP99"],
  157: ["node n3 queueLength", "node n3 waitMean", "node n3 residenceMean"],
  163: ["journey write p50"],
  203: ["node n0 waitP99", "node n0 residenceP99"],
  271: ["node n2 waitP99"],
  280: ["node n1 residenceP99"],
  287: ["node n0 waitP99", "node n0 residenceP99"],
  401: ["node n1 waitP99"],
  461: ["node n6 waitP99", "node n6 residenceP99"],
};
