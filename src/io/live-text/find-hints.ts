import { callsAt } from "#src/analysis/assumptions/component-connections.ts";
import { componentGuesses } from "#src/analysis/assumptions/component-guesses.ts";
import { connectionGuess } from "#src/analysis/assumptions/connection-guess.ts";
import type { Guess } from "#src/analysis/assumptions/guess.ts";
import { findSingleRate, rateGuesses, writeFractionOf } from "#src/analysis/assumptions/rate-guesses.ts";
import type { Design, DesignEdge } from "#src/core/design/document.ts";
import { guessedValues } from "#src/core/design/guesses.ts";
import { ascending } from "#src/core/util/collections.ts";
import { formatPercent as formatRoundedPercent } from "#src/core/util/format.ts";
import { commentMark } from "../text-syntax/tokens.ts";
import { formatPercent } from "../text-syntax/write-amounts.ts";
import { roleAt } from "./explicit-facts.ts";
import { lineAt } from "./text-patches.ts";
import type { Link, NodeMention, Reading, TextHint } from "./text-view.ts";
import { writeCall } from "./write-lines.ts";

/** Returns the design's guesses that one phrase can state without moving any traffic, in text order. */
export function findHints(reading: Reading, design: Design): readonly TextHint[] {
  const { text, mentions, links, problems } = reading;
  // The "uniform" rule applies only while the mix is a guess.
  const needsGuessedMix = [...design.edges.values()].some(({ guessed }) => guessed?.["condition"] === "uniform");
  const mixes = Map.groupBy(
    needsGuessedMix ? [] : rateGuesses(design),
    ({ record }) => design.journeys.get(record)?.source,
  );
  const nodeHints = [...Map.groupBy(mentions, ({ node }) => node)].flatMap(([id, own]) => {
    const node = design.nodes.get(id);
    const guesses = mixes.get(id) ?? (node ? componentGuesses(design, node) : []);
    return guesses.flatMap((guess) => nodeHint(guess, own, design));
  });
  // In "a, b -> c", options would apply to both connections.
  const unshared = [...Map.groupBy(links, ({ to }) => to).values()].filter(({ length }) => length === 1).flat();
  const callHints = [...Map.groupBy(unshared, ({ edge }) => edge).values()].flatMap((own) =>
    own.flatMap((link) => callHint(link, reading, design)).slice(0, 1),
  );
  const problemLines = new Set(problems.map(({ at }) => lineAt(text, at.from).from));
  return [...nodeHints, ...callHints]
    .filter(({ offset }) => !problemLines.has(lineAt(text, offset).from))
    .sort(ascending(({ offset }) => offset));
}

function nodeHint({ record, values, label, reason }: Guess, own: readonly NodeMention[], design: Design): TextHint[] {
  const { mix, kind, hitRatio } = values;
  const mention = mix ? own.findLast(({ rates }) => rates) : own[0];
  if (!mention) return [];
  const offset = mention.span.to;
  const splitRate = mix === "both" && findSingleRate(design, record);
  if (splitRate) return [{ offset, text: ` ${formatRoundedPercent(1 - writeFractionOf(splitRate))} reads`, reason }];
  if (mix) return [{ offset, text: ` 100% ${mix}`, reason }];
  // An explicit hit rate would also cover an origin that's guessed to bypass the cache.
  if (hitRatio && callsAt(design, "source", record).every((edge) => guessedValues(edge)["condition"] !== "always"))
    return [{ offset, text: ` ${formatPercent(Number(hitRatio))} hit rate`, reason }];
  // A client is obvious from its rate, and a worker from its name or its queue.
  if (!kind || kind === "client" || kind === "worker" || mention.typeText) return [];
  // A service that makes calls is obvious too. One that makes none could as well be a database.
  if (kind === "service" && callsAt(design, "source", record).length > 0) return [];
  return [{ offset: mention.at.to, text: ` (${label})`, reason }];
}

/** Options run to the next operator, so they would swallow other text, such as "and writes to db". */
const operator = new RegExp(String.raw`^[ \t]*(?:$|${commentMark}|[\r\n,;|}\]~=→-])`);

/** Returns where options for only this connection can go, or null if there's no such position. */
function optionsOffset({ arrow, from, to }: Link, { text, mentions }: Reading): number | null {
  const { span, labelAt } = to;
  const end = arrow.to?.find(({ nodeIndex }) => mentions[nodeIndex] === to);
  const hasListLabel = (end?.label ?? end?.flow) && labelAt?.from !== span.to;
  const hasValuesAfterColon = /: [^)]*$/.test(text.slice(to.at.to, span.to));
  if (from.at.to > span.to || arrow.label || hasListLabel || hasValuesAfterColon) return null;
  const offset = (labelAt ?? span).to;
  return operator.test(text.slice(offset)) ? offset : null;
}

function callHint(link: Link, reading: Reading, design: Design): TextHint[] {
  const { edge: id, from, to } = link;
  const edge = design.edges.get(id);
  const offset = optionsOffset(link, reading);
  if (offset === null || edge?.source !== from.node) return [];
  const paths = statablePaths(edge, design);
  const guess = paths.length > 0 && connectionGuess(design, edge, undefined);
  if (!guess) return [];
  return [{ offset, text: `${to.labelAt ? "," : ":"} ${writeCall(design, id, paths).label}`, reason: guess.reason }];
}

/** Returns the guessed settings that mean the same once they're explicit. */
function statablePaths(edge: DesignEdge, design: Design): readonly string[] {
  const { condition, calls, batch, mode, of } = guessedValues(edge);
  const role = roleAt(design, edge.source);
  // A service's explicit percentage changes the guesses downstream, and a router's is a weight.
  const isLocal = Number(calls) > 1 || callsAt(design, "source", edge.target).length === 0;
  // At a router, a label also keeps its requests from the other targets.
  const isExclusive = role !== "server" && edge.guessed?.["condition"] === "label";
  const isStatable = {
    condition: /read|write|miss/.test(String(condition)) && !of && !isExclusive,
    calls: typeof calls === "number" && role === "server" && isLocal,
    batch,
    mode: mode === "asynchronous",
  };
  return Object.entries(isStatable).flatMap(([key, isSafe]) => (isSafe ? `settings.${key}` : []));
}
