import { boundingBoxOf } from "#src/core/design/geometry/scene.ts";
import { parseName } from "#src/core/inference/names/parse-name.ts";
import type { Wire } from "./attach-ends.ts";
import { distanceBetween, findCheapest, indexByBox } from "./geometry.ts";
import { absorb, isExported, type Visual, wholeOf } from "./visual.ts";

/** The largest gap between a row of icons and their shared caption, in pixels. */
const captionReach = 80;

/** Unknown icons that only call others, such as a phone and a browser, are clients. Those with the same targets are one. */
export function mergeClients(visuals: readonly Visual[], wires: readonly Wire[]): void {
  const called = new Set<Visual | undefined>();
  const targets = new Map<Visual, Set<string>>();
  for (const wire of wires) {
    const [source, target] = [wire.source, wire.target].map((end) => end?.visual && wholeOf(end.visual));
    called.add(target).add(wire.arrowheads === 1 ? undefined : source);
    if (source && target) targets.set(source, (targets.get(source) ?? new Set<string>()).add(target.shape.key));
  }
  const namesClient = (visual: Visual) => parseName(visual.label).kind === "client";
  const rows = new Map<string, Visual[]>();
  for (const [visual, keys] of targets) {
    const isUnknownIcon = visual.role === "component" && visual.shape.form === "icon" && visual.icon === undefined;
    if (!isUnknownIcon || called.has(visual) || isExported(visual) || (visual.label !== "" && !namesClient(visual)))
      continue;
    const key = JSON.stringify([...keys].sort());
    if (!rows.has(key)) rows.set(key, []);
    rows.get(key)?.push(visual);
  }
  const findTexts = indexByBox(visuals.filter((visual) => visual.role === "text" && namesClient(visual)));
  for (const row of rows.values()) {
    const unlabeled = row.filter(({ label }) => label === "");
    const labeled = row.filter(({ label }) => label !== "");
    const client = labeled.length === 1 ? labeled[0] : unlabeled[0];
    if (client === undefined || unlabeled.length === 0) continue;
    const box = boundingBoxOf(unlabeled.map((visual) => visual.box));
    const free = findTexts(box, captionReach).filter(({ absorbedBy }) => absorbedBy === undefined);
    const caption = client.label === "" ? findCheapest(free, (text) => distanceBetween(text.box, box)) : undefined;
    client.label ||= caption?.label ?? (unlabeled.length > 1 ? "Clients" : "Client");
    for (const piece of [unlabeled, caption ?? []].flat()) if (piece !== client) absorb(client, piece);
  }
}
