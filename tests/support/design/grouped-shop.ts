const at = (x: number, y: number) => ({ position: { x, y } });
const service = (capacityPerSecond: number) => ({ kind: "service", settings: { instances: 2, capacityPerSecond } });

/**
 * A design file with a nested group. The gateway makes two calls into Orders for each of 100 req/s, and Checkout is the
 * bottleneck.
 */
export const groupedShop = {
  format: "plimsoll",
  version: 1,
  name: "Shop",
  journeys: [{ id: "buy", name: "Buy", source: "shoppers", ratePerSecond: 100 }],
  nodes: [
    { id: "shoppers", kind: "client", name: "Shoppers", ...at(0, 160) },
    { id: "gateway", ...service(1000), name: "Gateway", ...at(300, 160) },
    { id: "orders", kind: "boundary", name: "Orders", ...at(600, 24), size: { width: 600, height: 348 } },
    { id: "cart", ...service(500), name: "Cart", parent: "orders", ...at(24, 72) },
    { id: "checkout", ...service(80), name: "Checkout", parent: "orders", ...at(24, 200) },
    { id: "data", kind: "boundary", name: "Data", parent: "orders", ...at(334, 40), size: { width: 242, height: 284 } },
    { id: "cache", kind: "cache", name: "Sessions", parent: "data", ...at(24, 40) },
    { id: "db", kind: "relational-database", name: "Ledger", parent: "data", ...at(24, 168) },
    { id: "mail", ...service(1000), name: "Mailer", ...at(1320, 160) },
  ],
  edges: [
    { id: "visit", source: "shoppers", target: "gateway" },
    { id: "add", source: "gateway", target: "cart" },
    { id: "pay", source: "gateway", target: "checkout" },
    { id: "session", source: "cart", target: "cache" },
    { id: "write", source: "checkout", target: "db" },
    { id: "confirm", source: "checkout", target: "mail" },
  ],
  annotations: [{ id: "why", type: "text", text: "Idempotent", pinnedTo: "checkout", ...at(0, 90) }],
} as const;
