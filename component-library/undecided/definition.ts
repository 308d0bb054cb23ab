import * as v from "valibot";
import { noCost } from "#src/core/component-api/cost.ts";
import { defineKind } from "#src/core/component-api/define-kind.ts";

export default defineKind({
  id: "undecided",
  title: "Plain box",
  category: "compute",
  role: "server",
  tags: ["application"],
  summary: "A placeholder with no component type yet. It forwards requests and adds no latency.",
  keywords: ["undecided", "box", "rectangle", "component", "module", "placeholder", "unknown", "to be decided"],
  settings: v.object({}),
  cost: () => noCost("A plain box has no cost until you choose its type."),
  visit: (context) => context.callsInOrder(),
  reliability: () => ({
    mtbfHours: 8766,
    mttrMinutes: 0,
    units: 1,
    unitsNeeded: 1,
    source: "A plain box never fails, by definition.",
  }),
  caption: () => "No type set",
  presets: [],
});
