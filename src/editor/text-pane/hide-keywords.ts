import { updateGuesses } from "#src/analysis/inference/update-guesses.ts";
import { omit } from "#src/core/design/commands/command-result.ts";
import type { Design } from "#src/core/design/document.ts";
import { definedFields, mapValues } from "#src/core/util/collections.ts";
import { memoize } from "#src/core/util/memoize.ts";
import type { TextEngine } from "#src/editor/session/text-engine.ts";

const withoutKeywords = memoize(
  (design: Design): Design => ({
    ...design,
    journeys: mapValues(design.journeys, (journey) => omit(journey, "keywords")),
  }),
);

/** Leaves the journeys' keywords out of the text, because an interview question's keywords name its solution. */
export function hideKeywords(engine: TextEngine): TextEngine {
  return {
    showText: (design) => engine.showText(withoutKeywords(design)),
    async editText(base, typed, options) {
      const { design, view } = await engine.editText(withoutKeywords(base), typed, options);
      const journeys = mapValues(design.journeys, (journey) => ({
        ...journey,
        ...definedFields({ keywords: base.journeys.get(journey.id)?.keywords }),
      }));
      // The engine guessed the routes without the keywords.
      return { design: updateGuesses(base, { ...design, journeys }), view };
    },
  };
}
