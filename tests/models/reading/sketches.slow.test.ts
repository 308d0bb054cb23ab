import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { listGuesses } from "#src/analysis/assumptions/list-guesses.ts";
import { trafficWarnings } from "#src/analysis/assumptions/traffic-warnings.ts";
import { prepareAnalysis, reportAt } from "#src/analysis/compile/analyze.ts";
import { readDesign } from "#src/api/api.ts";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { sum, sumBy } from "#src/core/util/collections.ts";
import { editText } from "#src/io/live-text/live-text.ts";
import { openText } from "#src/io/text-syntax/open-text.ts";
import { callRates, idleReport } from "#tests/support/call-rates.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import * as generate from "./generate-sketches.ts";
import { formatCall, formatClient, linesOf, ratesOf, sketches, sketchesWithMix, without } from "./generate-sketches.ts";
import { forAll, nodeNamed, type Reading, read } from "./read-sketch.ts";

const oneOf = fc.constantFrom<string[]>;
const users = generate.clientsNamed("users", "browsers", "mobile clients");
const servicesOf = (minLength: number, maxLength: number) =>
  fc.shuffledSubarray(generate.serviceNames, { minLength, maxLength });

function rateOf({ journeys }: Design, operation: "read" | "write"): number {
  const matching = [...journeys.values()].filter((journey) => (journey.operation ?? "read") === operation);
  return sumBy(matching, ({ ratePerSecond = 0 }) => ratePerSecond);
}

/** Returns a component's type, and its metrics at peak load. */
function describeComponent(text: string, name: string) {
  const design = sketchFrom(text);
  const { id, kind } = nodeNamed(design, name);
  const analysis = prepareAnalysis(design, catalog);
  if (!analysis.ok) throw new Error(JSON.stringify(analysis.problem));
  const { nodes } = reportAt(analysis.value, 1, { mayBePending: true, pathsOf: [] });
  return { kind, ...nodes.find((node) => node.id === id) };
}

describe("a percentage on a call", () => {
  test("is that share of the caller's requests, whatever the label and the target", async () => {
    const cases = fc.tuple(sketches, generate.calls, generate.percentages);
    await forAll(
      cases,
      ([sketch, call, percent]) => {
        const lines = [...linesOf(without(sketch, call.target)), formatCall(sketch.service, call, `${percent}%`)];
        read(lines).expectRate(sketch.service, call.target, (ratesOf(sketch).total * percent) / 100);
      },
      20,
    );
  });

  test("is that share on the call to the caller's own cache or database", async () => {
    await forAll(fc.tuple(sketches, fc.boolean(), generate.percentages), ([sketch, prefersCache, percent]) => {
      const target = (prefersCache ? sketch.cache?.name : undefined) ?? sketch.store;
      const call = `${sketch.service} -> ${target}`;
      const lines = linesOf(sketch).map((line) => (line.startsWith(call) ? `${line}: ${percent}%` : line));
      read(lines).expectRate(sketch.service, target, (ratesOf(sketch).total * percent) / 100);
    });
  });

  test("is that share of a worker's messages", async () => {
    const cases = fc.tuple(sketches, generate.queues, generate.calls, generate.percentages);
    await forAll(cases, ([sketch, queue, call, percent]) => {
      const { rate, expectRate } = read([
        ...linesOf({ ...without(sketch, call.target), queue }),
        formatCall(generate.worker, call, `${percent}%`),
      ]);
      expect(rate(null, generate.worker)).toBeGreaterThan(0);
      expectRate(generate.worker, call.target, (rate(null, generate.worker) * percent) / 100);
    });
  });

  test("is a share of the matching requests if a condition is set", async () => {
    const conditions = fc.constantFrom(["always", "total"], ["on read", "reads"], ["on write", "writes"]);
    const cases = fc.tuple(sketchesWithMix, generate.calls, conditions, generate.percentages);
    await forAll(cases, ([sketch, call, [condition, matching], percent]) => {
      const line = formatCall(sketch.service, call, `${condition} ${percent}%`);
      const { expectRate } = read([...linesOf(without(sketch, call.target)), line]);
      expectRate(sketch.service, call.target, (ratesOf(sketch)[matching] * percent) / 100);
    });
  });
});

describe("a router's percentages", () => {
  const shares = fc.array(fc.constantFrom(30, 5, 10, 25), { minLength: 1, maxLength: 3 });
  const routing = fc.record({ client: users, router: generate.routers, services: servicesOf(5, 5), shares });
  type Routing = typeof routing extends fc.Arbitrary<infer Value> ? Value : never;

  function readRouting({ client, router, services }: Routing, percents: readonly number[], unmarked = 0) {
    const targets = services.slice(0, percents.length + unmarked);
    const reading = read([
      `${formatClient(client)} -> ${router}`,
      ...targets.map((name, index) => `${router} -> ${name}${index < percents.length ? `: ${percents[index]}%` : ""}`),
      ...targets.map((name) => `${name} -> postgres`),
    ]);
    const { id } = nodeNamed(reading.design, router);
    const warnings = trafficWarnings(reading.design);
    const expectShares = (): void => {
      for (const [index, percent] of percents.entries())
        reading.expectRate(router, targets[index] ?? "", (client.total * percent) / 100);
    };
    const hasWarning = warnings.some(({ level, nodes }) => level === "warning" && nodes.includes(id));
    return { ...reading, expectShares, hasWarning };
  }

  test("are exact shares, with no warning if they total 100%", async () => {
    await forAll(routing, (each) => {
      const { expectShares, hasWarning, text } = readRouting(each, [...each.shares, 100 - sum(each.shares)]);
      expectShares();
      expect(hasWarning, text).toBe(false);
    });
  });

  test("leave the remainder to the unmarked targets", async () => {
    await forAll(fc.tuple(routing, fc.constantFrom(1, 2)), ([each, unmarked]) => {
      const { expectShares, expectRate } = readRouting(each, each.shares, unmarked);
      expectShares();
      expectRate(each.router, null, each.client.total);
    });
  });

  test("stay exact, with a warning, if they total less than 100% and no target is unmarked", async () => {
    await forAll(routing, (each) => {
      const { expectShares, hasWarning, text } = readRouting(each, [...each.shares, 5]);
      expectShares();
      expect(hasWarning, text).toBe(true);
    });
  });

  test("get a warning if they total more than 100%", async () => {
    await forAll(fc.tuple(routing, fc.constantFrom(0, 1)), ([each, unmarked]) => {
      const last = 110 - sum(each.shares);
      const { hasWarning, text } = readRouting(each, [...each.shares, last], unmarked);
      // A design can't tell a share above 100% from a relative weight, so the parser warns about it.
      if (last > 100) expect(JSON.stringify(editText(emptyDesign(), text).view.problems)).toContain("more than 100%");
      else expect(hasWarning, text).toBe(true);
    });
  });
});

describe("a named product or framework", () => {
  test("keeps its type next to a role word", async () => {
    const names = fc.oneof(
      fc.tuple(oneOf("dynamodb", "redshift", "elasticache", "msk", "cosmos db", "pinecone"), oneOf("serverless")),
      fc.tuple(oneOf("lambda"), oneOf("authorizer", "proxy", "worker")),
    );
    await forAll(fc.tuple(users, names), ([client, [product, role]]) => {
      const caller = product === "lambda" ? "api gateway" : "shop service";
      const textOf = (name: string) => `${formatClient(client)} -> api gateway -> shop service\n${caller} -> ${name}`;
      const kindOf = (name: string) => nodeNamed(sketchFrom(textOf(name)), name).kind;
      expect(kindOf(`${product} ${role}`), textOf(`${product} ${role}`)).toBe(kindOf(product));
    });
  });

  test("sets the work per request, whatever its role", async () => {
    const frameworks = oneOf("django", "rails", "node.js", "flask", "spring boot", "express.js");
    const cases = fc.tuple(frameworks, oneOf("proxy", "gateway", "api", "backend"), fc.constantFrom(2, 4));
    await forAll(
      cases,
      ([framework, role, cpus]) => {
        const textOf = (name: string) => `users 10/s -> ${name} (${cpus} vCPU) x2 -> shop service`;
        const capacityOf = (name: string) => Number(describeComponent(textOf(name), name).capacityPerSecond);
        const ratio = capacityOf(`${framework} ${role}`) / capacityOf(`${framework} app`);
        expect(ratio, textOf(`${framework} ${role}`)).toBeCloseTo(1, 1);
      },
      4,
    );
  });
});

describe("a typed latency", () => {
  const latencies = fc.constantFrom(150, 5, 40, 299, 300, 900);

  test("doesn't change a machine's size", async () => {
    const cases = fc.tuple(oneOf(...generate.serviceNames), generate.stores, fc.constantFrom(1, 2, 5), latencies);
    await forAll(
      cases,
      ([service, store, rate, latency]) => {
        const textOf = (amount: string) => `users ${rate}/s -> ${service} ${amount} -> ${store}`;
        const machineOf = (amount: string) => describeComponent(textOf(amount), service).assumedMachine;
        expect(machineOf("")).toBeDefined();
        expect(machineOf(`${latency} ms`), textOf(`${latency} ms`)).toBe(machineOf(""));
      },
      4,
    );
  });

  test("doesn't change who runs a service", async () => {
    const names = oneOf("credit api", "geocoding api", "tax api", "scoring service", "stripe");
    await forAll(fc.tuple(sketches, names, latencies, oneOf("", "99.9%")), ([sketch, name, latency, sla]) => {
      const textOf = (amount: string) =>
        [...linesOf(sketch), `${sketch.service} -> ${name} ${amount} ${sla}`].join("\n");
      const kindOf = (amount: string) => nodeNamed(sketchFrom(textOf(amount)), name).kind;
      expect(kindOf(`${latency}ms`), textOf(`${latency}ms`)).toBe(kindOf(""));
    });
  });
});

test("a typed value that can't take effect gets a warning on its line", async () => {
  const amounts = oneOf("90% hit rate", "(12 partitions)", "(500 RCU)", "50 GB max WAL");
  await forAll(fc.tuple(sketches, amounts), ([sketch, amount]) => {
    const lines = [...linesOf(sketch), `${sketch.service} ${amount}`];
    const opened = openText("sketch.line.txt", lines.join("\n"));
    expect(opened.ok && opened.notes?.map(({ line }) => line), lines.join("\n")).toContain(lines.length);
  });
});

describe("stronger evidence wins:", () => {
  const writerNames = ["devices", "sensors", "producers", "iot devices", "uploaders", "trackers", "publishers"];

  test("a typed type over a name", async () => {
    const types = oneOf("service", "worker", "cache", "queue", "object-storage");
    const names = oneOf("orders db", "edge proxy", "session cache", "email worker", "customers", "event stream");
    await forAll(fc.tuple(sketches, names, types), ([sketch, name, type]) => {
      const text = [...linesOf(sketch), `${sketch.service} -> ${name} (${type})`].join("\n");
      expect(nodeNamed(sketchFrom(text), name).kind, text).toBe(type);
    });
  });

  test("a typed mix over a client's name", async () => {
    const clients = generate.clientsNamed("viewers", "readers", ...writerNames).filter(({ writes }) => writes !== null);
    await forAll(fc.tuple(sketches, clients), ([sketch, client]) => {
      const text = linesOf({ ...sketch, clients: [client] }).join("\n");
      const [design, { reads, writes }] = [sketchFrom(text), ratesOf({ clients: [client] })];
      expect([rateOf(design, "read"), rateOf(design, "write")], text).toEqual([reads, writes]);
    });
  });

  test("a declared image over a name", async () => {
    // Each has one role. A name can choose among the roles of a product such as Redis.
    const images = oneOf("postgres", "memcached", "rabbitmq", "mongo", "elasticsearch");
    await forAll(fc.tuple(images, oneOf("cache", "queue", "worker", "proxy", "frontend", "db")), ([image, name]) => {
      const kindOf = (key: string) => readDesign(`services:\n  ${key}:\n    image: ${image}`).nodes?.[0]?.kind;
      expect(kindOf(name)).toBeDefined();
      expect(kindOf(name)).toBe(kindOf("main"));
    });
  });

  test("the shape of the graph over a component's name", async () => {
    await forAll(fc.tuple(sketches, generate.routers, oneOf("app", "web", "frontend")), ([sketch, router, service]) => {
      const { expectRate } = read(linesOf({ ...sketch, front: [router], service, cache: null }));
      expectRate(service, sketch.store, ratesOf(sketch).total);
    });
  });

  test("data to read over a client's name", async () => {
    await forAll(fc.tuple(sketches, oneOf(...writerNames), generate.caches), ([sketch, name, cache]) => {
      const clients = [{ name, total: 1000, writes: null }];
      const text = linesOf({ ...sketch, clients, cache: sketch.cache ?? { name: cache, hitRate: null } }).join("\n");
      expect(rateOf(sketchFrom(text), "read"), text).toBeGreaterThan(0);
    });
  });
});

describe("requests are conserved:", () => {
  test("a read that skips or misses a cache reaches the store", async () => {
    const cases = fc.tuple(sketchesWithMix, generate.caches, generate.hitRates, fc.option(generate.percentages));
    await forAll(cases, ([sketch, cache, hitRate, percent]) => {
      // A second database could be the one behind the cache.
      const lines = linesOf({ ...without(sketch, "audit db"), cache: { name: cache, hitRate } }).map((line) =>
        percent !== null && line.endsWith("hit rate") ? `${line}: ${percent}%` : line,
      );
      const { total, reads } = ratesOf(sketch);
      const hits = reads * ((percent ?? 100) / 100) * (hitRate / 100);
      read(lines).expectRate(sketch.service, sketch.store, total - hits);
    });
  });

  const routed = fc.tuple(sketches, generate.routers, servicesOf(1, 3)).map(([sketch, router, others]) => ({
    sketch,
    router,
    lines: [
      ...linesOf({ ...sketch, front: [router] }),
      ...others.filter((name) => name !== sketch.service).map((name) => `${router} -> ${name} -> ${sketch.store}`),
    ],
  }));

  test("no request ends at a router", async () => {
    await forAll(routed, ({ sketch, router, lines }) => read(lines).expectRate(router, null, ratesOf(sketch).total));
  });

  test("no guess strands a connected component", async () => {
    await forAll(
      routed,
      ({ lines }) => {
        const design = sketchFrom(lines.join("\n"));
        const used = Object.entries(callRates(design)).filter(([, rate]) => rate > 0);
        const reached = new Set(used.map(([id]) => design.edges.get(id)?.target));
        const stranded = [...design.edges.values()].map(({ target }) => target).filter((id) => !reached.has(id));
        expect(stranded, lines.join("\n")).toEqual([]);
      },
      10,
    );
  });
});

describe("a guess removes traffic only with evidence:", () => {
  test("a CDN in front of a service passes every request", async () => {
    await forAll(fc.tuple(sketches, generate.cdns), ([sketch, cdn]) => {
      const { expectRate } = read(linesOf({ ...sketch, front: [cdn, ...sketch.front] }));
      expectRate(null, sketch.service, ratesOf(sketch).total);
    });
  });

  test("a CDN with a typed hit rate serves that share of the reads", async () => {
    await forAll(fc.tuple(sketchesWithMix, generate.cdns, generate.hitRates), ([sketch, cdn, hitRate]) => {
      const lines = [...linesOf({ ...sketch, front: [cdn, ...sketch.front] }), `${cdn} ${hitRate}% hit rate`];
      const { total, reads } = ratesOf(sketch);
      read(lines).expectRate(null, sketch.service, total - (reads * hitRate) / 100);
    });
  });

  test("a CDN serves most reads of a static origin", async () => {
    await forAll(fc.tuple(generate.cdns, oneOf("s3", "gcs", "blob storage")), ([cdn, origin]) => {
      const { rate, text } = read([`users reads 1000/s -> ${cdn} -> ${origin}`]);
      expect(rate(cdn, origin), text).toBeLessThan(500);
    });
  });

  test("a service's only database gets every request if there's no cache", async () => {
    await forAll(sketches, (sketch) => {
      const { expectRate } = read(linesOf({ ...without(sketch, "audit db"), cache: null }));
      expectRate(sketch.service, sketch.store, ratesOf(sketch).total);
    });
  });
});

describe("every guess is stored and listed:", () => {
  const guessesOf = ({ design }: Pick<Reading, "design">) => listGuesses(design, idleReport(design));

  test("a call depends on a cache only if its condition is stored", async () => {
    await forAll(fc.tuple(sketches, generate.caches), ([sketch, name]) => {
      const text = linesOf({ ...sketch, cache: sketch.cache ?? { name, hitRate: null } }).join("\n");
      const design = sketchFrom(text);
      const service = nodeNamed(design, sketch.service).id;
      const conditional = idleReport(design).edges.filter(
        ({ id, condition }) => design.edges.get(id)?.source === service && /^(?:hit|miss)\b/.test(condition),
      );
      expect(conditional, text).not.toEqual([]);
      for (const { id, condition } of conditional)
        expect(design.edges.get(id), text).toMatchObject({ settings: { condition: condition.split(" ")[0] } });
      const store = nodeNamed(design, sketch.store).id;
      const toStore = [...design.edges.values()].find(({ source, target }) => source === service && target === store);
      expect(toStore?.guessed?.["condition"], text).toBe("cache-miss");
    });
  });

  test("a call that only some requests make has a listed guess, with its number", async () => {
    await forAll(
      generate.sketchesWithCdn,
      (sketch) => {
        const reading = read(linesOf(sketch));
        const { design, rate, text } = reading;
        const guesses = guessesOf(reading);
        const service = nodeNamed(design, sketch.service).id;
        for (const name of [
          sketch.store,
          ...sketch.calls.map(({ target }) => target),
          ...[sketch.queue ?? []].flat(),
        ]) {
          if (rate(sketch.service, name) > 0.99 * rate(null, sketch.service)) continue;
          const target = nodeNamed(design, name).id;
          const edge = [...design.edges.values()].find((each) => each.source === service && each.target === target);
          const guess = guesses.find(({ type, record }) => type === "connection" && record === edge?.id);
          expect(`${guess?.label} ${guess?.effect}`, `${text}${name}`).toMatch(/\d/);
        }
      },
      10,
    );
  });

  test("a guessed mix is listed with its number", async () => {
    await forAll(sketches, (sketch) => {
      const clients = sketch.clients.slice(0, 1).map((client) => ({ ...client, writes: null }));
      const reading = read(linesOf({ ...sketch, clients }));
      if (rateOf(reading.design, "write") === 0) return;
      const guess = guessesOf(reading).find(({ type }) => type === "rate");
      expect(`${guess?.label} ${guess?.effect}`, reading.text).toMatch(/\d/);
    });
  });

  test("a CDN's guessed hit ratio is listed with its number", async () => {
    await forAll(fc.tuple(generate.cdns, oneOf("s3", "gcs")), ([cdn, origin]) => {
      const reading = read([`users reads 1000/s -> ${cdn} -> ${origin}`]);
      const { id } = nodeNamed(reading.design, cdn);
      const rows = guessesOf(reading).filter(({ record }) => record === id);
      const percent = Math.round(100 - reading.rate(cdn, origin) / 10);
      expect(rows.map(({ label, effect }) => `${label} ${effect}`).join("\n"), reading.text).toContain(`${percent}%`);
    });
  });
});
