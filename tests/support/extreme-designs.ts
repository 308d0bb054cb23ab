type Fields = Readonly<Record<string, unknown>>;
type Call = readonly [source: number, target: number, settings?: Fields];

export interface ExtremeOptions {
  /** Journey settings. The default rate is 10 req/s. */
  readonly journey?: Fields;
  readonly service?: Fields;
  readonly edge?: Fields;
}

function range(length: number): readonly number[] {
  return Array.from({ length }, (_, index) => index);
}

function fileOf(journey: Fields, nodes: readonly Fields[], edges: readonly Fields[]): string {
  return JSON.stringify({
    format: "plimsoll",
    version: 1,
    journeys: [{ id: "main", source: "client", ...journey }],
    nodes: [{ id: "client", kind: "client" }, ...nodes],
    edges: [{ source: "client", target: "n0" }, ...edges],
  });
}

/** Returns a design file in which a client calls the first of the services n0, n1, and so on. */
function services(count: number, calls: readonly Call[], options: ExtremeOptions): string {
  const { journey = { ratePerSecond: 10 }, service = {}, edge = {} } = options;
  return fileOf(
    journey,
    range(count).map((index) => ({ id: `n${index}`, kind: "service", settings: service })),
    calls.map(([from, to, settings]) => ({ source: `n${from}`, target: `n${to}`, settings: { ...edge, ...settings } })),
  );
}

function pairs(count: number, isCall: (from: number, to: number) => boolean, settings: Fields = {}): readonly Call[] {
  return range(count).flatMap((from) =>
    range(count).flatMap((to): Call[] => (isCall(from, to) ? [[from, to, settings]] : [])),
  );
}

function links(count: number): readonly Call[] {
  return range(count - 1).map((index) => [index, index + 1]);
}

export function chain(count: number, options: ExtremeOptions = {}): string {
  return services(count, links(count), options);
}

/** Every service calls every other one in 5% of its visits. */
export function mesh(count: number, options: ExtremeOptions = {}): string {
  return services(
    count,
    pairs(count, (from, to) => from !== to, { calls: 0.05 }),
    options,
  );
}

/** Every service calls the next `reach` services, so the number of calls grows exponentially. */
export function ladder(count: number, reach: number, options: ExtremeOptions = {}): string {
  return services(
    count,
    pairs(count, (from, to) => to > from && to <= from + reach),
    options,
  );
}

/** Three services in a row. The last one calls the first in this fraction of its visits. */
export function loop(calls: number, options: ExtremeOptions = {}): string {
  return services(3, [...links(3), [2, 0, { calls }]], options);
}

/**
 * A gateway whose routes each have a service and a database. 2 ** routes equally likely failure combinations (minimal
 * cut sets) take it down.
 */
export function gateway(routes: number): string {
  return fileOf(
    { ratePerSecond: 1000 },
    [
      { id: "n0", kind: "api-gateway" },
      ...range(routes).flatMap((index) => [
        { id: `route${index}`, kind: "service" },
        { id: `db${index}`, kind: "relational-database" },
      ]),
    ],
    range(routes).flatMap((index) => [
      { source: "n0", target: `route${index}` },
      { source: `route${index}`, target: `db${index}` },
    ]),
  );
}

/** One service inside this many nested boundaries. */
export function nesting(depth: number): string {
  const boundaries = range(depth).map((index) => ({
    id: `b${index}`,
    kind: "boundary",
    ...(index > 0 && { parent: `b${index - 1}` }),
  }));
  return fileOf({ ratePerSecond: 10 }, [...boundaries, { id: "n0", kind: "service", parent: `b${depth - 1}` }], []);
}
