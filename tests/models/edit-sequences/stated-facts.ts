import { trafficWarnings } from "#src/analysis/assumptions/traffic-warnings.ts";
import { journeyRatePerSecond } from "#src/analysis/compile/journey-rates.ts";
import type { Editor } from "./editor.ts";
import { isNear, ratesOf, shown } from "./measurements.ts";
import { callsPerRequest, sum } from "./oracle.ts";
import type { Step } from "./plans.ts";
import { gateway, type Known, keyOf, type Link } from "./systems.ts";

/** Returns the stated facts that don't hold. Each check uses the actual traffic of the caller, so it's local. */
export function brokenFacts(editor: Editor): readonly { step: Step; text: string; isTold: boolean }[] {
  const { design, done } = editor;
  const totals = ratesOf(design);
  const flows = [...design.journeys.values()].map((journey) => {
    const alone = [...design.journeys].map(([id, each]) => {
      const ratePerSecond = each === journey ? journeyRatePerSecond(design, each) : 0;
      return [id, { ...each, ratePerSecond }] as const;
    });
    const rates = ratesOf({ ...design, journeys: new Map(alone) });
    const into = (name: string) => sum([...rates].flatMap(([key, rate]) => (key.endsWith(`-> ${name}`) ? rate : [])));
    const known = editor.system.journeys.find(
      (each) => editor.traced.has(each.name) && editor.rowId(each) === journey.id,
    );
    return { journey, known, into, on: (link: Pick<Link, "from" | "to">) => rates.get(keyOf(link)) ?? 0 };
  });
  const has = (id: string) => done.find((step) => step.id === id);
  const compare = (what: string, actual: number, wanted: number) =>
    isNear(actual, wanted) ? [] : [`${what} is ${shown(actual)}/s, not ${shown(wanted)}/s`];

  function checkRate(known: Known): string[] {
    const id = editor.rowId(known)?.split("/")[0];
    const actual = flows.find(({ journey }) => journey.id === id)?.on({ from: gateway, to: known.service }) ?? 0;
    return compare(`${known.client} to ${known.service} ${known.operation}s`, actual, known.rate);
  }

  function checkPath(known: Known): string[] {
    const flow = flows.find((each) => each.known === known);
    if (flow === undefined) return [`The traced ${known.service} ${known.operation}s aren't in the table`];
    const rate = journeyRatePerSecond(design, flow.journey);
    const clicks = editor.traced.get(known.name) ?? [];
    const calls = editor.system.links.filter((link) => link.from === known.service && clicks.length > 0);
    return [
      ...compare("Its traffic into Gateway", flow.into(gateway), rate),
      ...compare(`Its traffic into ${known.service}`, flow.into(known.service), rate),
      ...calls.flatMap((link) =>
        rate > 0 && flow.on(link) > 0 !== clicks.includes(link.to)
          ? `Its ${keyOf(link)} is ${shown(flow.on(link))}/s`
          : [],
      ),
    ];
  }

  function checkLink(step: Step & { link: Link }): string[] {
    const { link } = step;
    const amount = has(`n ${keyOf(link)}`);
    const condition = has(`if ${keyOf(link)}`) && link.condition;
    // A miss depends on the lookup, which is a guess unless it's stated too.
    if (condition === "miss" && !has(`if ${link.from} -> ${link.cache}`)) return [];
    return flows.flatMap(({ journey: { name, operation = "read" }, known, into, on }) => {
      if (known && link.to in known.own) return [];
      const perRequest = callsPerRequest(
        { condition: condition ?? "always", count: amount ? link.count : 1 },
        operation,
      );
      const wanted = into(link.from) * perRequest;
      // Without a condition, a guess may keep a journey off the connection. Without a count, it may guess one.
      if (on(link) === 0 && !condition) return [];
      if (on(link) > 0 && wanted > 0 && (amount?.do === "call rate" || (!amount && link.to.endsWith("vendor"))))
        return [];
      const isAboutCount = on(link) > 0 && wanted > 0 && amount !== undefined;
      return isAboutCount === (step.do === "count") ? compare(`${keyOf(link)} in ${name}`, on(link), wanted) : [];
    });
  }

  function check(step: Step): string[] {
    switch (step.do) {
      case "total": {
        const sent = flows.flatMap(({ journey }) => (journey.source === editor.id(step.name) ? journey : []));
        const total = sum(sent.map((journey) => journeyRatePerSecond(design, journey)));
        // A row that's named or traced at a guessed rate keeps it, and that can exceed the total.
        const isOpen = ({ name }: Known) =>
          (has(`name ${name}`) ?? has(`path ${name}`)?.do === "trace") && !has(`rate ${name}`);
        return editor.system.journeys.some(isOpen) ? [] : compare(`The total of ${step.name}`, total, step.rate);
      }
      case "rate":
        return checkRate(step.journey);
      case "trace":
        return checkPath(step.journey);
      case "new journey":
        return [...checkPath(step.journey), ...checkRate(step.journey)];
      case "condition":
      case "count":
        return checkLink(step);
      case "call rate":
        return compare(keyOf(step.link), totals.get(keyOf(step.link)) ?? 0, step.rate);
      case "own count": {
        const flow = flows.find(({ known }) => known === step.journey);
        const wanted = (flow?.into(step.link.from) ?? 0) * (step.journey.own[step.link.to] ?? 1);
        return compare(`Its ${keyOf(step.link)}`, flow?.on(step.link) ?? 0, wanted);
      }
      default:
        return [];
    }
  }

  const warnings = trafficWarnings(design).filter(({ level }) => level === "warning");
  // This is generous: any message at that step counts, and so does any warning about the same item.
  const isTold = (step: Step): boolean => {
    if ((editor.messages.get(step.id) ?? []).length > 0) return true;
    if (
      step.do === "total" &&
      [...editor.messages.values()].flat().some((text) => text.includes(`total of ${step.name}`))
    )
      return true;
    const names =
      "link" in step ? [step.link.to] : "journey" in step ? [step.journey.client, step.journey.service] : [];
    const ids = [...names, ...("name" in step ? [step.name] : [])].map((name) => editor.id(name));
    const edgeId = "link" in step ? editor.edge(step.link)?.id : undefined;
    return warnings.some(({ nodes, edges }) => nodes.some((id) => ids.includes(id)) || edges.includes(edgeId ?? ""));
  };
  return done.flatMap((step) =>
    check(step)
      .slice(0, 1)
      .map((text) => ({ step, text, isTold: isTold(step) })),
  );
}
