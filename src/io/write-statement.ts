import type { AnsweredCall, Statement } from "#src/analysis/assumptions/questions/question.ts";
import type { Design } from "#src/core/design/document.ts";
import { journeyName, nodeName } from "#src/core/design/names.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import { normalizeForSearch } from "#src/core/util/search-match.ts";
import { writeDetails, writeMention } from "./text-syntax/entities/write-entities.ts";
import { quoteText } from "./text-syntax/quoted-text.ts";
import { formatDecimal, formatPercent } from "./text-syntax/write-amounts.ts";

/** Writes an answer to a question as an edit of the design. A template has placeholders in place of the values. */
export function writeStatement(design: Design, statement: Statement, isTemplate: boolean): string {
  if (!("members" in statement)) return writeFact(design, statement, isTemplate);
  const { members = [statement.node] } = statement;
  return members.map((node) => writeFact(design, { ...statement, node }, isTemplate)).join("; ");
}

function writeFact(design: Design, statement: Statement, isTemplate: boolean): string {
  const blank = (placeholder: string, text: string): string => (isTemplate ? `<${placeholder}>` : text);
  const percent = (share: number): string => (isTemplate ? "<percent>%" : formatPercent(share));
  if (statement.type === "totals")
    return statement.rates
      .map(([id, rate]) => `${mention(design, id)} ${blank("rate", formatDecimal(rate))}/s`)
      .join("; ");
  const subject = mention(design, statement.node);
  if (statement.type === "rates") {
    const rates = (["reads", "writes"] as const).flatMap((key) =>
      statement[key] === 0 ? [] : `${key} ${blank(key, formatDecimal(statement[key]))}/s`,
    );
    return [subject, ...rates].join(" ");
  }
  if (statement.type === "settings") {
    const facts = Object.entries(statement.values).map(([key, value], index) => {
      if (key === "kind") return blank("type", String(value));
      if (key === "hitRatio") return `${percent(Number(value))} hit rate`;
      return `${key}: ${index === 0 ? blank("value", String(value)) : value}`;
    });
    return `${subject} (${facts.join(", ")})`;
  }
  if (statement.type === "key-spread") {
    const entity = writeMention(design, required(design.entities.get(statement.entity), "entity"));
    return `${subject} holds ${entity}${isTemplate ? " (<count> values)" : writeDetails(statement.key, {})}`;
  }
  const { journey, calls, asksCaller } = statement;
  const writeCall = ({ target, condition, operation, share, isCount, batch }: AnsweredCall): string => {
    const options = joinNonEmpty(
      [
        condition && (condition === "always" ? condition : `on ${condition}`),
        operation && `as ${operation}`,
        share !== undefined && (isCount ? `x${blank("fraction", formatDecimal(share))}` : percent(share)),
        batch !== undefined && `batch ${blank("size", String(batch))}`,
      ],
      " ",
    );
    const callee = mention(design, target);
    if (asksCaller) return callee;
    if (isCount && share === 0) return `${callee}: x0`;
    return options ? `${callee}: ${options}` : blank("service", callee);
  };
  const chain = `${asksCaller ? blank("caller", subject) : subject} -> ${calls.map(writeCall).join(", ")}`;
  return journey === undefined ? chain : `journey ${quoteText(journeyName(design, journey))} { ${chain} }`;
}

/** Quotes a component's name, or its ID if the name wouldn't identify it. In an edit, an ID takes precedence. */
function mention(design: Design, id: string): string {
  const name = nodeName(design, id);
  const key = normalizeForSearch(name);
  const isAmbiguous = [...design.nodes.keys()].some(
    (other) => other !== id && (other === name || normalizeForSearch(nodeName(design, other)) === key),
  );
  return quoteText(isAmbiguous || key === "" ? id : name);
}
