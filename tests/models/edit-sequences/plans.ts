import { dice } from "./dice.ts";
import { sum, trueRates } from "./oracle.ts";
import { auth, gateway, type Known, keyOf, type Link, type System } from "./systems.ts";

type Action =
  | { do: "add"; name: string; kind: string; by: "palette" | "text" }
  | { do: "connect"; link: Link; by: "canvas" | "text" }
  | { do: "hit ratio"; name: string; by: "inspector" | "text" }
  | { do: "condition"; link: Link; by: "inspector" | "text" }
  | { do: "count"; link: Link; by: "canvas" | "inspector" | "text" }
  | { do: "call rate"; link: Link; rate: number; by: "canvas" | "inspector" | "text" }
  | { do: "total"; name: string; rate: number; by: "field" | "text" }
  | { do: "rate"; journey: Known; by: "table" | "text" }
  | { do: "name"; journey: Known; by: "table" }
  | { do: "trace"; journey: Known; clicksAuth: boolean; by: "canvas" }
  | { do: "new journey"; journey: Known; clicksAuth: boolean; by: "+ Add" | "text" }
  | { do: "own count"; journey: Known; link: Link; by: "canvas" };

/** `needs` must exist and come first. `after` comes first if it exists. A typo is a factor that's typed first. */
export type Step = Action & { id: string; needs: string[]; after: string[]; typo?: number; undoes?: boolean };
export type Plan = readonly Step[];
/** Two orders of the same steps. */
export type Orders = readonly [Plan, Plan];

const isDrawing = (step: Step) => step.do === "add" || step.do === "connect";

/** With `isComplete`, the steps state the whole system. Otherwise, they leave some of it to guesses. */
export function planOf(system: System, seed: number, isComplete: boolean): Plan {
  const { pick, chance } = dice(seed + 1e6);
  const typesText = chance(0.5);
  const by = <const T extends string>(...controls: T[]) => (typesText && chance(0.4) ? "text" : pick(controls));
  const states = () => isComplete || chance(0.6);
  const steps: Step[] = [];
  const push = (id: string, action: Action, needs: string[] = [], after: string[] = []) =>
    steps.push({ ...action, id, needs, after });
  const truth = trueRates(system);
  for (const [name, kind] of system.nodes) {
    push(name, { do: "add", name, kind, by: by("palette") });
    if (kind === "cache") push(`hit ${name}`, { do: "hit ratio", name, by: by("inspector") }, [name]);
  }
  for (const [index, link] of system.links.entries()) {
    const key = keyOf(link);
    // The order of a service's connections is its call order, which is a fact.
    const earlier = system.links.slice(0, index).filter(({ from }) => from === link.from && from !== gateway);
    push(key, { do: "connect", link, by: by("canvas") }, [link.from, link.to], earlier.map(keyOf));
    const lookup = link.cache ? [`${link.from} -> ${link.cache}`, `hit ${link.cache}`] : [];
    if (link.condition && states()) push(`if ${key}`, { do: "condition", link, by: by("inspector") }, [key, ...lookup]);
    if (link.count === 1 || !states()) continue;
    const rate = truth.get(key) ?? 0;
    const control = by("canvas", "inspector");
    if (chance(0.3) && system.journeys.every(({ own }) => !(link.to in own)))
      push(`n ${key}`, { do: "call rate", link, rate, by: control }, [key]);
    else push(`n ${key}`, { do: "count", link, by: control }, [key]);
  }
  for (const [client] of [...system.nodes].filter(([, kind]) => kind === "client")) {
    const journeys = system.journeys.filter((journey) => journey.client === client);
    // In text, a block adds to the client's rate, so a client with blocks has no total.
    const hasBlocks = typesText && chance(0.35);
    const rate = sum(journeys.map((journey) => journey.rate)) * (isComplete ? 1 : 2);
    if (!hasBlocks) push(`total ${client}`, { do: "total", name: client, rate, by: by("field") }, [client]);
    for (const journey of journeys) {
      const { name, service, own } = journey;
      const path = [`${client} -> ${gateway}`, `${gateway} -> ${service}`, ...(hasBlocks ? [] : [`total ${client}`])];
      const calls = system.links.filter(({ from, to }) => from === service || to === auth).map(keyOf);
      const clicksAuth = chance(0.5);
      const isNew = hasBlocks || chance(0.15);
      if (isNew)
        push(`path ${name}`, { do: "new journey", journey, clicksAuth, by: hasBlocks ? "text" : "+ Add" }, path, calls);
      else if (!states()) continue;
      else {
        push(`rate ${name}`, { do: "rate", journey, by: by("table") }, path);
        if (chance(0.4)) push(`name ${name}`, { do: "name", journey, by: "table" }, path);
        if (Object.keys(own).length > 0 || chance(0.35))
          push(`path ${name}`, { do: "trace", journey, clicksAuth, by: "canvas" }, path, calls);
      }
      for (const link of system.links.filter(({ to }) => own[to]))
        push(`own ${name}`, { do: "own count", journey, link, by: "canvas" }, [`path ${name}`, keyOf(link)]);
    }
  }
  return steps;
}

/** Any order that a user could follow. Even seeds finish the drawing first. */
export function ordered(plan: Plan, seed: number, variant: number): Plan {
  const { pick } = dice(seed * 7 + variant + 2e6);
  const left = new Map(plan.map((step) => [step.id, step]));
  const done: Step[] = [];
  while (left.size > 0) {
    const ready = [...left.values()].filter(({ needs, after }) => [...needs, ...after].every((id) => !left.has(id)));
    const step = pick(seed % 2 === 0 && ready.some(isDrawing) ? ready.filter(isDrawing) : ready);
    left.delete(step.id);
    done.push(step);
  }
  return done;
}

/** Adds one typo that's corrected at once, and one edit that's undone. */
export function withDetours(plan: Plan, seed: number): Plan {
  const { pick } = dice(seed + 3e6);
  const numeric = plan.filter((step) => ["rate", "count", "call rate", "new journey"].includes(step.do));
  const mistyped = pick(numeric);
  const undone = pick(plan.filter((step) => !isDrawing(step)));
  const typo = pick([0.1, 10, 100]);
  return plan.map((step) => ({
    ...step,
    ...(step === mistyped && { typo }),
    ...(step === undone && { undoes: true }),
  }));
}
