import { dice } from "./dice.ts";

export type Operation = "read" | "write";
type Condition = "always" | Operation | "miss";

export interface Link {
  readonly from: string;
  readonly to: string;
  readonly condition?: Condition;
  readonly count: number;
  /** The cache whose misses make this call. */
  readonly cache?: string;
}

export interface Known {
  readonly name: string;
  readonly client: string;
  readonly service: string;
  readonly operation: Operation;
  readonly rate: number;
  /** Calls that this journey makes differently from the connection, by target. 0 skips the call. */
  readonly own: Readonly<Record<string, number>>;
}

export interface System {
  readonly nodes: ReadonlyMap<string, string>;
  readonly links: readonly Link[];
  readonly journeys: readonly Known[];
}

export const gateway = "Gateway";
export const auth = "Auth";
export const hitRatio = 0.8;

export const keyOf = ({ from, to }: Pick<Link, "from" | "to">): string => `${from} -> ${to}`;

export function systemOf(seed: number): System {
  const { pick, shuffle, chance } = dice(seed);
  const clients = chance(0.3) ? ["Shoppers", "Staff"] : ["Shoppers"];
  const services = shuffle(["Catalog", "Orders", "Billing", "Profile", "Search", "Stock"]).slice(0, pick([2, 2, 3]));
  const names = shuffle(["Amber", "Birch", "Cedar", "Dune"]);
  const cells = shuffle(
    clients.flatMap((client) =>
      services.flatMap((service) => (["read", "write"] as const).map((operation) => ({ client, service, operation }))),
    ),
  );
  // Every service has a journey.
  const first = services.flatMap((service) => cells.find((cell) => cell.service === service) ?? []);
  const used = [...new Set([...first, ...cells])].slice(0, Math.max(first.length, pick([2, 3, 4])));
  const nodes = new Map<string, string>();
  const links: Link[] = [];
  for (const { client } of used) nodes.set(client, "client");
  for (const client of nodes.keys()) links.push({ from: client, to: gateway, count: 1 });
  nodes.set(gateway, "api-gateway");
  const add = (kind: string, link: Link) => {
    nodes.set(link.to, kind);
    links.push(link);
  };
  if (chance(0.4))
    add(pick(["service", "authentication-service"]), { from: gateway, to: auth, condition: "always", count: 1 });
  for (const from of services) {
    const has = (operation: Operation) => used.some((cell) => cell.service === from && cell.operation === operation);
    add("service", { from: gateway, to: from, count: 1 });
    const cache = has("read") && chance(0.35) ? `${from} cache` : undefined;
    if (cache) add("cache", { from, to: cache, condition: "read", count: 1 });
    const store = cache ? ({ condition: "miss", cache, count: 1 } as const) : { count: pick([1, 1, 3]) };
    add("relational-database", { from, to: `${from} DB`, condition: "always", ...store });
    if (chance(0.4)) {
      const condition = has("write") ? pick(["write", "always"] as const) : "always";
      add("external-api", { from, to: `${from} vendor`, condition, count: pick([1, 0.2, 2]) });
    }
    if (has("write") && chance(0.4)) {
      add("queue", { from, to: `${from} queue`, condition: "write", count: 1 });
      add("worker", { from: `${from} queue`, to: `${from} worker`, count: 1 });
    }
  }
  // A service that's drawn, but that no journey uses.
  if (seed % 3 === 0) {
    add("service", { from: gateway, to: "Archive", count: 1 });
    add("relational-database", { from: "Archive", to: "Archive DB", count: 1 });
  }
  const journeys = used.map((cell, index): Known => {
    const vendor = links.find(({ to }) => to === `${cell.service} vendor`);
    const calls = vendor !== undefined && (vendor.condition === "always" || vendor.condition === cell.operation);
    const own = calls && chance(0.25) ? { [vendor.to]: pick([0, 4]) } : {};
    const rate = cell.operation === "read" ? pick([150, 400, 1200]) : pick([20, 40, 90]);
    return { ...cell, name: names[index] ?? "", rate, own };
  });
  return { nodes, links, journeys };
}
